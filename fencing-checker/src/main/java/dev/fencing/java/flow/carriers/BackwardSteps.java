package dev.fencing.java.flow.carriers;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The step back from an expression to those that may have given it its object, across calls and fields. */
record BackwardSteps(ForeignFlow flow) {

    /** Returns none if the object is made here, or comes from code that is not in view. */
    List<SearchPlace> of(SearchPlace place) {
        Budget.spend(50);
        SearchFrame frame = place.frame();
        BodySyntax syntax = frame.syntax();
        Optional<LocalVariable> variable = syntax.variable(place.at());
        List<Expression> operands = syntax.sources().operands(place.at());
        if (variable.isPresent()) {
            return Stream.concat(
                            syntax.sources().assigned(variable.get()).stream().map(place::to), passed(place))
                    .toList();
        } else if (!operands.isEmpty()) {
            return operands.stream().map(place::to).toList();
        } else if (place.at() instanceof Expression.Element element) {
            return List.of(place.to(element.array()));
        } else if (place.field().isPresent()) {
            return of(place.field().orElseThrow());
        } else if (!(place.at() instanceof Expression.Call)) {
            return List.of();
        }
        List<Member> targets = frame.body().targets(place.call());
        if (targets.isEmpty()) {
            // A library returns a part or a view of its operands.
            return frame.types().isStatic(place.call()) ? place.arguments().toList() : List.of(place.receiver());
        }
        return targets.stream()
                .filter(target -> !target.isCompiled())
                .flatMap(target -> flow.graph
                        .results(target)
                        .map(result -> flow.frames.enter(target, place).at(result.at())))
                .toList();
    }

    List<SearchPlace> of(KnownField field) {
        Stream<Mention> initial = flow.graph.members(field.in().file()).stream()
                .filter(member -> member.field().isPresent() && member.equals(Member.of(field)))
                .flatMap(member ->
                        member.field().flatMap(Field::initializer).map(value -> new Mention(member, value)).stream());
        return Stream.concat(initial, new Usages(flow.module).writes(field).stream())
                .map(flow.frames::open)
                .map(each -> each.at() instanceof Expression.Assignment write ? each.to(write.value()) : each)
                .toList();
    }

    /** Returns the reads of a field, also through a generated getter. */
    Stream<SearchPlace> reads(KnownField field) {
        String name = field.field().name();
        Stream<SearchPlace> generated = Stream.of(name, "get" + Names.capitalize(name))
                .flatMap(flow.module.mentions()::find)
                .filter(use -> use.at() instanceof Expression.Call || use.at() instanceof Expression.Reference)
                .map(flow.frames::open)
                .map(each -> each.to(each.call()))
                .filter(each -> each.field()
                        .filter(found -> found.qualifiedName().equals(field.qualifiedName()))
                        .isPresent());
        return Stream.concat(new Usages(flow.module).reads(field).map(flow.frames::open), generated);
    }

    private Stream<SearchPlace> passed(SearchPlace name) {
        SearchFrame frame = name.frame();
        int position = flow.graph.parameter(new Mention(frame.member(), name.at()));
        if (position < 0) {
            // handlers.forEach(handler -> ...)
            return frame
                    .syntax()
                    .inputOf(name.at())
                    .flatMap(frame.syntax()::consumer)
                    .flatMap(Expression.Call::receiver)
                    .map(name::to)
                    .filter(each -> each.type().isContainer())
                    .stream();
        }
        boolean many = frame.member().method().parameters().get(position).many();
        return flow.frames.callers(frame).stream()
                .flatMap(site -> site.frame().body().operands(site.call(), position, many).stream()
                        .map(site::to));
    }
}
