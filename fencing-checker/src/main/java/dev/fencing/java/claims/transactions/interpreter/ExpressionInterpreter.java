package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Exits;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.KnownValues;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Evaluates expressions. Their exceptions go to the frame's exits.
 *
 * <pre>{@code
 * long total = first.amount() + second.amount();   // depends on both claims
 * boolean lost = count == 0;                       // is known wherever count is
 * }</pre>
 *
 * <p>A result depends on the claims of its operands, and is a constant only if they decide it. An unknown condition
 * goes both ways, so no real path is left out.
 */
record ExpressionInterpreter(Interpreter run) {

    List<State.Result> evaluate(Frame frame, Expression code, State state) {
        Budget.spend(100);
        Optional<RowValue.AllOf> listed =
                run.followsRows ? KnownValues.listed(run.model.graph(), frame.body(), code) : Optional.empty();
        List<State.Result> results = listed.map(each -> List.of(state.giving(TrackedValue.INPUT.holding(each))))
                .orElseGet(() -> run.failures.withHints(frame, code, value(frame, code, state)));
        // A closure is followed only into a call or a variable. From anywhere else, any code may run it.
        return State.Result.merge(results.stream()
                .map(each -> each.with(run.keys.ofValue(each.value())))
                .map(each -> each.value().closure().isEmpty() || isFollowed(frame, code)
                        ? each
                        : run.detached
                                .escape(frame, List.of(each.value()), each.state())
                                .giving(each.value().holding(null)))
                .toList());
    }

    private boolean isFollowed(Frame frame, Expression closure) {
        return isPassedOrKept(frame, closure) && !mayWrapItsCode(frame, closure);
    }

    /** A class of the application can implement a library's callback around the method that the closure supplies. */
    private boolean mayWrapItsCode(Frame frame, Expression closure) {
        ProgramIndex module = run.model.module();
        String type = closure instanceof Expression.New made
                ? run.qualified(frame, made.type())
                : frame.body().type(closure).name();
        return module.withSupertypes(type).stream()
                .flatMap(each -> module.type(each).stream())
                .anyMatch(in -> !in.type().supertypes().isEmpty()
                        && in.type().methods().stream()
                                .anyMatch(each -> each.body().isPresent() && !each.isPrivate()));
    }

    private boolean isPassedOrKept(Frame frame, Expression closure) {
        Object user = frame.syntax().container(closure).orElse(null);
        if (user instanceof Expression.Cast cast) {
            return isFollowed(frame, cast);
        } else if (user instanceof Statement.Local local) {
            return !local.name().isEmpty() && !frame.syntax().isReassigned(local);
        }
        return user instanceof Expression.Call;
    }

    /** Evaluates operands in order, and leaves their values in their slots. */
    List<State> operands(Frame frame, List<Expression> operands, State entry) {
        List<State> states = List.of(entry);
        for (Expression operand : operands) {
            states = State.merge(states.stream()
                    .flatMap(state -> evaluate(frame, operand, state).stream())
                    .map(each -> each.state().with(frame.slot(operand.span()), each.value()))
                    .toList());
        }
        return states;
    }

    static List<TrackedValue> valuesOf(Frame frame, List<Expression> operands, State state) {
        return operands.stream().map(each -> state.get(frame.slot(each.span()))).toList();
    }

    private List<State.Result> value(Frame frame, Expression code, State state) {
        if (code instanceof Expression.Value literal) {
            return List.of(state.giving(TrackedValue.of(KnownValues.of(frame.body(), literal))
                    .named(Optional.of(Identity.fixed(literal.asWritten())))));
        } else if (code instanceof Expression.Text || code instanceof Expression.ClassLiteral) {
            return List.of(state.giving(TrackedValue.of(
                            code instanceof Expression.Text text
                                    ? TrackedConstant.ofText(text.text().text())
                                    : TrackedConstant.UNKNOWN)
                    .named(Optional.of(Identity.fixed(frame.member().in().file().written(code.span()))))));
        } else if (code instanceof Expression.Name || code instanceof Expression.Select) {
            return name(frame, code, state).stream()
                    .map(each -> run.model.buffers().isRead(frame.body(), code)
                            ? each.with(each.value().ofEarlierJob())
                            : each)
                    .toList();
        } else if (code instanceof Expression.Call call) {
            return run.calls.call(frame, call, state);
        } else if (code instanceof Expression.New created) {
            return created(frame, created, state);
        } else if (code instanceof Expression.Lambda) {
            return List.of(closure(frame, code, Optional.empty(), state));
        } else if (code instanceof Expression.Reference reference) {
            return frame.body().types().named(reference.target()).isPresent()
                    ? List.of(closure(frame, code, Optional.empty(), state))
                    : evaluate(frame, reference.target(), state).stream()
                            .map(target -> closure(frame, code, Optional.of(target.value()), target.state()))
                            .toList();
        } else if (code instanceof Expression.Cast cast) {
            return evaluate(frame, cast.value(), state);
        } else if (code instanceof Expression.Conditional choice) {
            List<State.Result> tests = evaluate(frame, choice.condition(), state);
            return Stream.of(true, false)
                    .flatMap(truth -> State.where(tests, truth).stream()
                            .flatMap(each ->
                                    evaluate(frame, truth ? choice.whenTrue() : choice.whenFalse(), each).stream()))
                    .toList();
        } else if (code instanceof Expression.Switch choice) {
            return run.statements.choose(frame, choice.selector(), choice.cases(), List.of(state), true);
        } else if (code instanceof Expression.Operation test
                && Set.of("&&", "||").contains(test.operator())) {
            return shortCircuit(frame, test, state);
        } else if (code instanceof Expression.TooDeep) {
            run.hooks.sites.giveUp(frame.root(code), Gap.TOO_NESTED);
            return List.of(run.ends.mayCommit(state, Gap.TOO_NESTED).giving(TrackedValue.UNKNOWN));
        }
        List<Expression> parts = Trees.children(code).stream()
                .filter(Expression.class::isInstance)
                .map(Expression.class::cast)
                .toList();
        return operands(frame, parts, state).stream()
                .flatMap(each -> applied(frame, code, valuesOf(frame, parts, each), each).stream())
                .toList();
    }

    private List<State.Result> applied(Frame frame, Expression code, List<TrackedValue> parts, State state) {
        String operator = code instanceof Expression.Assignment assignment
                ? assignment.operator()
                : code instanceof Expression.Operation operation ? operation.operator() : "";
        if (Trees.changedBy(code).isPresent()) {
            TrackedValue old = parts.get(0);
            TrackedValue value = operator.equals("=")
                    ? parts.get(1)
                    : operator.equals("+=")
                            ? RowLibraryCalls.plus(old, parts.get(1))
                            : operator.contains("++")
                                    ? RowLibraryCalls.plus(old, TrackedValue.of(TrackedConstant.of(1)))
                                    : TrackedValue.from(parts);
            TrackedValue result = operator.equals("x++") ? value.holding(old.object()) : value;
            return assign(frame, code, old, state.giving(value)).stream()
                    .map(each -> each.giving(result))
                    .toList();
        } else if (code instanceof Expression.Operation operation) {
            return run.tracker
                    .tests
                    .operation(frame, operation, parts, state)
                    .or(() ->
                            operator.matches("[=!]=") && parts.get(1).constant().equals(TrackedConstant.NULL)
                                    ? KnownValues.testsAbsence(parts.get(0), operator.equals("=="), state)
                                    : Optional.empty())
                    .orElseGet(
                            () -> List.of(computed(frame, code, parts, run.tracker.tests.usedOtherwise(parts, state))));
        }
        return List.of(computed(frame, code, parts, state));
    }

    private State.Result computed(Frame frame, Expression code, List<TrackedValue> parts, State state) {
        TrackedValue value = code instanceof Expression.Concatenation && parts.size() == 2
                ? RowLibraryCalls.plus(parts.get(0), parts.get(1))
                : TrackedValue.from(parts);
        if (code instanceof Expression.Operation operation) {
            State bound = operation.operator().equals("instanceof")
                    ? bind(frame, operation.operands().get(1), state.giving(parts.get(0)))
                    : state;
            return bound.giving(value.is(KnownValues.apply(operation.operator(), parts)));
        }
        State.Result result = code instanceof Expression.Element element
                ? run.identities.element(
                        frame,
                        code.span(),
                        frame.body().type(element.array()).name(),
                        parts.get(0),
                        state.giving(value.asExact(parts.get(0).exact())))
                : state.giving(value);
        return run.typed(frame, code.span(), frame.body().type(code), result);
    }

    private List<State> assign(Frame frame, Expression change, TrackedValue old, State.Result result) {
        Expression target = Trees.changedBy(change).orElseThrow();
        TrackedValue value = result.value();
        Optional<LocalVariable> local =
                frame.syntax().variable(target).filter(each -> !(each.declaration() instanceof Field));
        if (local.isPresent()) {
            return List.of(run.assign(frame, local.get(), change.span(), result));
        }
        // Whoever reads the field may execute the statement.
        value.handle().prepared().forEach(site -> run.hooks.gaps.fail(site, Gap.UNFOLLOWED));
        Expression owner = target;
        while (frame.variable(owner).isEmpty()
                && (owner instanceof Expression.Select || owner instanceof Expression.Element)) {
            owner = (Expression) Trees.children(owner).get(0);
        }
        State state = run.database.changeEntity(frame, change, old, List.of(old, value), result.state());
        // A row knows its own values, and a field of that name in another object does not get them.
        State after = old.object() instanceof RowValue.Column && run.tracker.stores.isPresent()
                ? state
                : absorb(frame, owner, List.of(value), state);
        return frame.body()
                .field(target)
                .map(field -> run.tracker.changes.store(frame, change, field, old, value, after))
                .orElse(List.of(after));
    }

    /** Notes that some values may have been stored in the object of a variable. */
    State absorb(Frame frame, Expression variable, List<TrackedValue> stored, State state) {
        return frame.variable(variable)
                .map(slot -> {
                    TrackedValue old = state.values().getOrDefault(slot, TrackedValue.INPUT);
                    boolean exact = old.exact()
                            && stored.stream()
                                    .allMatch(each ->
                                            each.exact() || each.claims().isEmpty());
                    return state.with(
                            slot,
                            old.with(ClaimId.union(
                                            old.claims(),
                                            TrackedValue.from(stored).claims()))
                                    .tainted(TrackedValue.from(stored).taints())
                                    .asExact(exact)
                                    .is(TrackedConstant.UNKNOWN)
                                    .holding(old.object() instanceof RowValue.AllOf ? null : old.object()));
                })
                .orElse(state);
    }

    /** Gives the variables of a pattern the value that it matches. */
    State bind(Frame frame, Expression pattern, State.Result matched) {
        State state = matched.state();
        for (Expression.TypePattern each :
                Trees.find(pattern, Expression.TypePattern.class).toList()) {
            LocalVariable variable = frame.syntax().declaredBy(each);
            State.Result typed = run.typed(
                    frame,
                    each.span(),
                    frame.body().types().type(variable),
                    state.giving(matched.value()
                            .is(TrackedConstant.UNKNOWN)
                            .named(matched.value()
                                    .identity()
                                    .map(whole ->
                                            each.equals(pattern) ? whole : component(frame, pattern, each, whole)))));
            state = run.assign(frame, variable, each.span(), typed);
        }
        return state;
    }

    /** Names a variable of a record pattern after the field in its position. */
    private Identity component(Frame frame, Expression pattern, Expression.TypePattern part, Identity whole) {
        Optional<KnownField> field = Optional.empty();
        if (pattern instanceof Expression.TypePattern outer
                && outer.components().contains(part)) {
            String type = run.qualified(frame, outer.type().name());
            field = run.model.module().instanceFields(type).stream()
                    .skip(outer.components().indexOf(part))
                    .findFirst();
        }
        return run.built.then(whole, field.map(Identity.Step::of).orElse(new Identity.Step("", part.name(), false)));
    }

    private List<State.Result> name(Frame frame, Expression name, State state) {
        BodyTypes types = frame.body().types();
        Optional<LocalVariable> variable = frame.syntax().variable(name);
        if (variable.isPresent()) {
            return List.of(state.giving(state.get(frame.slot(variable.get()))));
        } else if (Trees.isItself(name)) {
            return List.of(state.giving(frame.call().self()));
        }
        Optional<KnownField> field = types.field(name);
        TrackedConstant constant = KnownValues.of(frame.body(), name);
        if (constant.isKnown() || types.named(name).isPresent()) {
            return List.of(state.giving(
                    TrackedValue.of(constant).named(field.map(each -> Identity.fixed(each.qualifiedName())))));
        } else if (name instanceof Expression.Select select && !Trees.isThis(select.target())) {
            return evaluate(frame, select.target(), state).stream()
                    .map(owner -> part(
                            frame,
                            name,
                            types.named(select.target()).isPresent()
                                            && !run.model.types().holdsClaims(types.type(name))
                                    ? owner.with(TrackedValue.INPUT.named(Optional.of(Identity.SETTINGS)))
                                    : owner))
                    .toList();
        }
        StaticType type = types.type(name);
        boolean holdsClaim = run.model.types().holdsClaims(type);
        TrackedValue self = frame.call().self();
        if (field.isPresent() && StatementApis.keepsConnection(type.name())) {
            // Other threads may commit on it, which only the proof of a lock has always ruled out.
            return List.of(state.giving(
                    TrackedValue.on(run.trustsWiring ? ConnectionId.inField(field.get()) : ConnectionId.UNKNOWN)));
        }
        // A field that can be replaced may hold another claim each time that it is read.
        boolean isOfSelf = holdsClaim
                ? field.filter(each -> each.field().isFinal()).isPresent()
                : !type.isKnown()
                        || type.isContainer()
                        || Containers.isValue(type.name())
                        || run.model.isEntity(type.name());
        if (field.filter(each -> !each.isStatic()).isPresent() && self.object() instanceof RowValue) {
            return List.of(part(frame, name, state.giving(self)));
        }
        TrackedValue owner =
                isOfSelf ? self : TrackedValue.INPUT.holding(self.thrown().orElse(null));
        boolean isSetting = !holdsClaim && owner.claims().isEmpty();
        State.Result result =
                part(frame, name, state.giving(isSetting ? owner.named(Optional.of(Identity.SETTINGS)) : owner));
        Set<ClaimId> stored = holdsClaim
                ? Set.of()
                : frame.variable(name).map(state::get).map(TrackedValue::claims).orElse(Set.of());
        return List.of(result.with(result.value()
                .with(ClaimId.union(result.value().claims(), stored))
                .tainted(frame.variable(name)
                        .map(state::get)
                        .orElse(TrackedValue.UNKNOWN)
                        .taints())));
    }

    /** Returns a field of an object, or the result of its getter. */
    State.Result part(Frame frame, Expression access, State.Result owner) {
        TrackedValue whole = owner.value();
        TrackedValue value = TrackedValue.from(List.of(whole))
                .asExact(whole.exact())
                .named(run.identities.part(frame, access, whole))
                .asEpoch(whole.exact() && run.model.types().readsEpoch(frame.body(), access))
                .with(whole.handle().onlyContext());
        return run.typed(
                frame,
                access.span(),
                frame.body().type(access),
                run.tracker.rows.read(
                        frame,
                        access,
                        whole,
                        run.tracker
                                .loaded
                                .navigated(frame, access, owner.state())
                                .giving(value)));
    }

    private List<State.Result> created(Frame frame, Expression.New created, State state) {
        Optional<TypeDeclaration> type = created.body();
        if (type.isEmpty()) {
            String name = run.qualified(frame, created.type());
            return run.calls.call(frame, frame.syntax().asCall(created), state).stream()
                    .map(each -> each.with(each.value()
                            .is(TrackedConstant.NOT_NULL)
                            .holding(new ThrownType(name, true, ThrownType.Source.ANY, false))))
                    .toList();
        }
        boolean isFunction = type.get().methods().size() == 1
                && type.get().fields().isEmpty()
                && created.arguments().isEmpty();
        return operands(frame, created.arguments(), state).stream()
                .map(each -> {
                    if (!isFunction) {
                        run.failures.ofUnknownCode(frame, each);
                    }
                    return closure(frame, created, Optional.empty(), each);
                })
                .map(each -> isFunction
                        ? each
                        : run.detached
                                .escape(frame, List.of(each.value()), each.state())
                                .giving(each.value().holding(null)))
                .toList();
    }

    /** A closure depends on the claims of the variables that it captures. */
    private static State.Result closure(Frame frame, Expression code, Optional<TrackedValue> receiver, State state) {
        List<TrackedValue> captured = Trees.find(code, Expression.Name.class)
                .flatMap(name -> frame.variable(name).stream())
                .filter(slot -> slot.call() == State.Slot.SHARED || !code.span().contains(slot.at()))
                .map(state::get)
                .toList();
        return state.giving(
                TrackedValue.from(captured).asExact(true).holding(new TrackedClosure(code, frame, receiver)));
    }

    private List<State.Result> shortCircuit(Frame frame, Expression.Operation test, State entry) {
        boolean decisive = test.operator().equals("||");
        List<State.Result> results = new ArrayList<>();
        List<State> states = List.of(entry);
        for (Expression operand : test.operands()) {
            List<State.Result> values = states.stream()
                    .flatMap(state -> evaluate(frame, operand, state).stream())
                    .toList();
            values.stream()
                    .filter(each -> each.value().mayBe(decisive))
                    .forEach(each -> results.add(
                            each.with(TrackedValue.from(List.of(each.value())).is(TrackedConstant.of(decisive)))));
            states = State.merge(State.where(values, !decisive));
        }
        states.forEach(each -> results.add(each.giving(TrackedValue.UNKNOWN.is(TrackedConstant.of(!decisive)))));
        return results;
    }

    /**
     * Throws a value. If the method neither declares nor catches a checked exception, the compiler has ruled one out.
     */
    void raise(Frame frame, State.Result exception, Optional<String> declared) {
        Optional<ThrownType> known = exception.value().thrown().or(() -> declared.map(ThrownType::anyOf));
        if (known.isPresent()) {
            ThrownType thrown = known.get();
            ThrownType raised = new ThrownType(
                    thrown.type(),
                    thrown.exact(),
                    thrown.source(),
                    thrown.unchecked() || frame.checked().isEmpty());
            frame.exits()
                    .add(new Exits.Exit(
                            Exits.Kind.THROW,
                            "",
                            exception.with(TrackedValue.UNKNOWN
                                    .tainted(exception.value().taints())
                                    .holding(raised))));
        } else {
            run.failures.ofUnknownCode(frame, exception.state());
        }
    }
}
