package dev.fencing.sql.xml;

/** Thrown when a file is not valid XML, YAML or JSON. */
public final class SyntaxException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int offset;

    public SyntaxException(String message, int offset) {
        super(message);
        this.offset = offset;
    }

    /** Returns the position of the error in the file. */
    public int offset() {
        return offset;
    }
}
