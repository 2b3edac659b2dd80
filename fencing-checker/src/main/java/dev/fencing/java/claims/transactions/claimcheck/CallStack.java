package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The methods that one run has entered, and the numbers of the places that it has seen in them. */
public final class CallStack {

    public static final int MAX_DEPTH = 40;

    private static final Gap TOO_DEEP = GapKind.TOO_DEEP.of(String.valueOf(MAX_DEPTH));

    private record CodePlace(int context, Span at, @Nullable Object target) {}

    private final TransactionModel model;
    private final Member first;
    private final Map<CodePlace, Integer> places = new HashMap<>();
    private final List<Member> active = new ArrayList<>();

    /** The context of each place, by its number. */
    private final List<Integer> contexts = new ArrayList<>(List.of(0));

    public CallStack(TransactionModel model, Member first) {
        this.model = model;
        this.first = first;
    }

    /** Returns the method at which the run starts. */
    public Member first() {
        return first;
    }

    public void enter(Member method) {
        active.add(method);
    }

    public void leave() {
        active.remove(active.size() - 1);
    }

    public boolean isInClaimMethod() {
        return active.stream().anyMatch(model::claims);
    }

    /** Whether a call is in a claim method, or is the call of one. */
    boolean belongsToClaim(Invocation call) {
        return isInClaimMethod() || call.targets().stream().anyMatch(model::claims);
    }

    /** Returns the methods that are running, outermost first. */
    public List<Member> active() {
        return active;
    }

    /** Returns why one more call of a method is not followed. A helper may be nested in its own callback. */
    public Optional<Gap> limitFor(Member member) {
        if (active.size() > MAX_DEPTH) {
            return Optional.of(TOO_DEEP);
        }
        return Collections.frequency(active, member) > 1 ? Optional.of(Gap.UNFOLLOWED) : Optional.empty();
    }

    /** Numbers a place in the code, separately for each chain of calls that leads there. */
    public int place(Frame frame, Span at) {
        return places.computeIfAbsent(new CodePlace(frame.context(), at, null), this::number);
    }

    /** The same for one of several things at that place, such as the methods that a call may run. */
    public int place(Frame frame, Span at, Object target) {
        return places.computeIfAbsent(new CodePlace(frame.context(), at, target), this::number);
    }

    /** Whether a place is in the code that a call runs, or in its callees. */
    public boolean isBelow(int place, int call) {
        int at = place;
        // A context is numbered before its places.
        while (at > call) {
            at = contexts.get(at);
        }
        return at == call;
    }

    /** Returns the highest number so far. */
    public int lastPlace() {
        return contexts.size() - 1;
    }

    private int number(CodePlace place) {
        contexts.add(place.context());
        return contexts.size() - 1;
    }
}
