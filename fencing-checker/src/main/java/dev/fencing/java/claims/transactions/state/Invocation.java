package dev.fencing.code.commit.state;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.commit.Position;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A call whose operands have been evaluated. */
public record Invocation(
        Frame frame, Expression.Call call, Tracked receiver, List<Tracked> arguments, Set<Site> sites) {

    public List<Tracked> operands() {
        List<Tracked> all = new ArrayList<>(arguments.size() + 1);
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

    public Stream<Closure> closures() {
        return arguments.stream().flatMap(each -> each.closure().stream());
    }

    /** Returns the positions of the arguments that have both a value and an expression. */
    public IntStream positions() {
        return IntStream.range(0, Math.min(arguments.size(), call.arguments().size()));
    }

    public Invocation in(Frame other, Tracked object) {
        return new Invocation(other, call, object, arguments, sites);
    }
}
