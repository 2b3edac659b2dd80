package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.program.types.ThrownType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects the paths that leave some code by a jump or an exception. */
public final class Exits {

    public enum Kind {
        RETURN,
        YIELD,
        BREAK,
        CONTINUE,
        THROW
    }

    /** The value of a {@code THROW} holds its {@link ThrownType}. */
    public record Exit(Kind kind, String label, State.Result result) {

        public State state() {
            return result.state();
        }

        public ThrownType thrown() {
            return result.value().thrown().orElseThrow();
        }

        public Exit in(State other) {
            return new Exit(kind, label, other.giving(result.value()));
        }
    }

    private final Map<Object, Exit> exits = new LinkedHashMap<>();

    public void add(Exit exit) {
        Object type = exit.kind() == Kind.THROW ? exit.thrown() : "";
        exits.merge(
                List.of(exit.kind(), exit.label(), type, exit.state().key()),
                exit,
                (one, other) -> new Exit(one.kind(), one.label(), one.result().join(other.result())));
    }

    public void raise(State state, ThrownType thrown) {
        add(new Exit(Kind.THROW, "", state.giving(TrackedValue.UNKNOWN.holding(thrown))));
    }

    public List<Exit> all() {
        return List.copyOf(exits.values());
    }

    /** Removes and returns the paths of one kind of jump, with or without one of some labels. */
    public List<State.Result> take(Kind kind, List<String> labels) {
        Predicate<Exit> wanted = exit -> exit.kind() == kind && labels.contains(exit.label());
        List<State.Result> taken =
                exits.values().stream().filter(wanted).map(Exit::result).toList();
        exits.values().removeIf(wanted);
        return taken;
    }
}
