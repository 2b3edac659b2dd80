package dev.fencing.java.syntax.cfg;

/** A transfer of control between two nodes. */
public record Edge(Node from, Kind kind, Node to) {

    /** When the edge is taken. */
    public enum Kind {
        NORMAL,
        TRUE,
        FALSE,
        EXCEPTION
    }

    public boolean isBackEdge() {
        return to.index() <= from.index();
    }
}
