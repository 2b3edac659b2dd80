package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A call whose operands have been evaluated. */
record Invocation(Frame frame, Expression.Call call, Tracked receiver, List<Tracked> arguments, Set<Site> sites) {

    List<Tracked> operands() {
        return Stream.concat(Stream.of(receiver), arguments.stream()).toList();
    }

    String owner() {
        return frame.body().owner(call);
    }

    String name() {
        return call.name();
    }

    TypedBody body() {
        return frame.body();
    }

    Span span() {
        return call.span();
    }

    Position position() {
        return new Position(frame.member(), span());
    }

    StaticType type() {
        return body().type(call);
    }

    List<Member> targets() {
        return body().targets(call);
    }

    Stream<Closure> closures() {
        return arguments.stream().flatMap(each -> each.closure().stream());
    }

    /** Returns the positions of the arguments that have both a value and an expression. */
    IntStream positions() {
        return IntStream.range(0, Math.min(arguments.size(), call.arguments().size()));
    }

    Invocation in(Frame other, Tracked object) {
        return new Invocation(other, call, object, arguments, sites);
    }
}
