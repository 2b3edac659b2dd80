package dev.fencing.java.flow.carriers;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The step from an expression to those that take its value, for each of Java's forms. */
record ForwardSteps(ForeignFlow flow) {

    void from(SearchPlace place) {
        SearchFrame frame = place.frame();
        BodySyntax syntax = frame.syntax();
        Object parent = syntax.container(place.at()).orElse(null);
        if (place.equals(frame.self())) {
            ofSelf(frame);
        } else if (parent instanceof Expression outer) {
            intoExpression(place, outer);
        } else if (parent instanceof Statement.Local local && local.name().isEmpty()) {
            frame.member()
                    .field()
                    .ifPresent(field ->
                            flow.stores.everywhere(new KnownField(frame.member().in(), field)));
        } else if (parent instanceof Statement.Local || parent instanceof Field) {
            assign(place, parent);
        } else if (parent instanceof Statement.Loop loop && loop.over().isPresent()) {
            assign(place, loop.before().get(0));
        } else if (parent instanceof Statement.Return) {
            syntax.function(parent).ifPresent(function -> returnFrom(frame, function));
            if (syntax.enclosingClosure(place.at()).isEmpty()
                    && flow.graph.methodAnnotations(frame.member()).anyMatch(ThreadTransactions::declaresBean)) {
                flow.stores.inBean(place);
            }
        } else if (parent instanceof Statement.Choose choice) {
            match(frame, choice.cases());
        } else if (parent instanceof Statement.Yield) {
            syntax.nodes(Expression.Switch.class)
                    .filter(choice -> BodySyntax.position(syntax.results(choice), place.at()) >= 0)
                    .forEach(choice -> flow.reach(frame.at(choice)));
        } else if (parent instanceof Statement.Throw) {
            flow.stores.inEveryInstance(place.type());
        }
    }

    /** Gives the object to the parameter that takes an argument. */
    void pass(SearchFrame frame, List<Parameter> parameters, int position) {
        if (!parameters.isEmpty()) {
            Parameter parameter = parameters.get(Math.min(position, parameters.size() - 1));
            define(frame, parameter, parameter.span());
        }
    }

    void deliver(Member listener) {
        pass(flow.frames.open(listener), listener.method().parameters(), 0);
    }

    void define(SearchFrame frame, Object declaration, Span at) {
        new ReachedUses(frame.syntax(), flow.holders).of(declaration, at).forEach(use -> flow.reach(frame.at(use)));
    }

    private void assign(SearchPlace value, Object declaration) {
        define(value.frame(), declaration, value.at().span());
    }

    private void intoExpression(SearchPlace place, Expression outer) {
        SearchPlace next = place.to(outer);
        if (outer instanceof Expression.Call call) {
            // The receiver is no argument, so its position is -1.
            new CallSteps(flow, next).given(BodySyntax.position(call.arguments(), place.at()));
        } else if (outer instanceof Expression.Select) {
            readField(next);
        } else if (outer instanceof Expression.Reference) {
            flow.frames.results(next).forEach(flow::reach);
        } else if (outer instanceof Expression.Assignment assignment) {
            if (place.equals(place.to(assignment.value()))) {
                store(place, assignment.target());
                flow.reach(next);
            }
        } else if (outer instanceof Expression.Switch choice) {
            match(place.frame(), choice.cases());
        } else if (outer instanceof Expression.Operation test) {
            test.operands().forEach(each -> match(place.frame(), each));
        } else if (!(outer instanceof Expression.Concatenation)) {
            flow.reach(next);
        }
    }

    private void store(SearchPlace value, Expression target) {
        Optional<LocalVariable> variable = value.frame().syntax().variable(target);
        if (variable.isPresent()) {
            assign(value, variable.get().declaration());
        } else if (target instanceof Expression.Element element) {
            flow.stores.into(value.to(element.array()));
        } else {
            SearchPlace access = value.to(target);
            access.field()
                    .ifPresentOrElse(
                            field -> flow.stores.inField(access.receiver(), field),
                            () -> flow.stores.into(access.receiver()));
        }
    }

    private void readField(SearchPlace access) {
        if (access.field().map(flow.holders::has).orElse(true)) {
            flow.reach(access);
        }
    }

    private void ofSelf(SearchFrame frame) {
        for (Expression each : frame.syntax().expressions()) {
            Budget.spend(5);
            if (each instanceof Expression.Call call && call.receiver().isEmpty()) {
                new CallSteps(flow, frame.at(call)).given(TypedBody.RECEIVER);
            } else if (Trees.isItself(each)
                    || frame.types().ownField(each).filter(flow.holders::has).isPresent()) {
                flow.reach(frame.at(each));
            }
        }
    }

    private void match(SearchFrame frame, List<Statement.Case> cases) {
        cases.forEach(each -> each.labels().forEach(label -> match(frame, label)));
    }

    private void match(SearchFrame frame, Expression label) {
        if (!(label instanceof Expression.TypePattern pattern)) {
            return;
        }
        define(frame, pattern, pattern.span());
        String type =
                flow.module.qualified(pattern.type().name(), frame.member().in());
        List<Expression> components = pattern.components();
        for (int i = 0; i < components.size(); i++) {
            if (flow.stores
                    .component(type, components.size(), i)
                    .map(flow.holders::has)
                    .orElse(true)) {
                match(frame, components.get(i));
            }
        }
    }

    private void returnFrom(SearchFrame frame, Object function) {
        BodySyntax syntax = frame.syntax();
        Object code = function instanceof Method
                ? syntax.container(function).flatMap(syntax::container).orElse(function)
                : function;
        if (code instanceof Expression closure) {
            flow.frames.results(frame.at(closure)).forEach(flow::reach);
        } else if (code instanceof Statement.Declare local) {
            syntax.nodes(Expression.New.class)
                    .filter(made -> made.type().equals(local.type().name()))
                    .forEach(made -> flow.reach(frame.at(made)));
        } else if (frame.isOpen()) {
            flow.frames.callers(frame).stream()
                    .filter(call -> !knowsResult(call))
                    .forEach(flow::reach);
            new PossibleImplementations(flow)
                    .callsThroughLibrary(frame.member())
                    .forEach(flow::reach);
            FrameworkCalls events = FrameworkCalls.of(flow.graph);
            if (events.isListener(frame.member())) {
                // Spring publishes what a listener returns.
                events.listeners().stream().filter(events::receivesResults).forEach(this::deliver);
            }
        } else {
            flow.frames.callers(frame).forEach(flow::reach);
        }
    }

    /** Whether the value analysis judges the result at this call, where it also knows the arguments. */
    private boolean knowsResult(SearchPlace call) {
        return !call.frame().syntax().isReference(call.call())
                && new EpochObjects(flow.module).carries(call.type())
                && call.frame()
                        .types()
                        .callees()
                        .of(call.at())
                        .filter(callee -> new EpochResults(flow.module).isForeign(callee, Set.of()))
                        .isPresent();
    }
}
