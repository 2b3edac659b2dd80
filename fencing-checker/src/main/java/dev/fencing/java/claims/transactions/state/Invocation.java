package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A call whose operands have been evaluated. */
public record Invocation(
        Frame frame, Expression.Call call, TrackedValue receiver, List<TrackedValue> arguments, Set<Site> sites) {

    public List<TrackedValue> operands() {
        List<TrackedValue> all = new ArrayList<>(arguments.size() + 1);
        all.add(receiver);
        all.addAll(arguments);
        return all;
    }

    public String owner() {
        return frame.body().owner(call);
    }

    public String name() {
        return call.name();
    }

    public TypedBody body() {
        return frame.body();
    }

    public Span span() {
        return call.span();
    }

    public Position position() {
        return new Position(frame.member(), span());
    }

    public StaticType type() {
        return body().type(call);
    }

    public List<Member> targets() {
        return body().targets(call);
    }

    public Stream<TrackedClosure> closures() {
        return arguments.stream().flatMap(each -> each.closure().stream());
    }

    /** Returns the positions of the arguments that have both a value and an expression. */
    public IntStream positions() {
        return IntStream.range(0, Math.min(arguments.size(), call.arguments().size()));
    }

    public Invocation in(Frame other, TrackedValue object) {
        return new Invocation(other, call, object, arguments, sites);
    }
}
