package dev.fencing.java.flow.state;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Memory;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.VariableScopes;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The variables of one member, and the SQL and calls that are recorded while it is evaluated. */
public final class MethodState {

    /** An argument of an epoch parameter. */
    public record Passed(String to, Span at, Provenance source) {}

    /**
     * An argument that is wrong only if the callee presents its epoch: a foreign object, a row of unknown origin, or
     * another number than the claim's epoch from which the callee makes an object.
     */
    public record Handed(Callee to, int position, Span at, Provenance source) {}

    /** An argument that must be the claim's epoch, although the method that the call names does not mark it. */
    public record RequiredEpoch(
            Expression.Call call,
            Expression argument,
            List<EpochRequirements.Requirement> requirements,
            Provenance source) {
        /** Whether the declared parameter has a type variable, so that the argument need not be a number at all. */
        public boolean isGeneric(MethodState in) {
            return in.callees().of(call).stream()
                    .flatMap(callee -> in.module().methods().parameters(callee).stream()
                            .skip(requirements.get(0).position())
                            .limit(1))
                    .anyMatch(StaticType::isVariable);
        }

        public boolean isConstant(TypedBody in) {
            return in.syntax().sources().ends(argument).stream()
                    .map(end -> in.field(end)
                            .filter(each -> each.field().isFinal())
                            .flatMap(each -> each.field().initializer())
                            .orElse(end))
                    .flatMap(end -> Trees.expressionsIn(end).stream())
                    .allMatch(each -> each instanceof Expression.Value || each instanceof Expression.Operation);
        }
    }

    /** A call with its evaluated arguments. {@code inPlace} is set if the returned string was inlined. */
    public record EvaluatedCall(Callee callee, Span call, List<Value> arguments, List<Span> spans, boolean inPlace) {}

    /** An assignment to a local variable, or to a {@code field} of {@code this}, with the resulting value. */
    public record Assigned(Expression.Assignment at, Optional<KnownField> field, Value value) {
        public Assigned unknown() {
            return new Assigned(at, field, Value.unknown());
        }
    }

    /** A call that executes SQL, and what it returns. */
    public record Execution(SqlUse use, Operation.Outcome outcome) {}

    public static final int MAX_CALL_DEPTH = 24;

    private static final int MAX_STRING_DEPTH = 3;

    private final ProgramIndex module;
    private final EnclosingMember place;
    private final VariableScopes variables;

    private final List<SqlUse> uses = new ArrayList<>();
    private final IdentityHashMap<SqlUse, Permissions.Rights> implementing = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, CallSite> calls = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, List<Execution>> executed = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, MethodState> inlined = new IdentityHashMap<>();
    private final Map<Span, Callee> unfollowed = new LinkedHashMap<>();
    private final Set<Span> claimLoops = new HashSet<>();
    private final List<Statement> code = new ArrayList<>();
    private final List<Passed> passed = new ArrayList<>();
    private final List<RequiredEpoch> requiredEpochs = new ArrayList<>();
    private final Set<Handed> handed = new LinkedHashSet<>();
    private final IdentityHashMap<Expression, Provenance> foreign = new IdentityHashMap<>(2);
    private final Map<Span, Value> assumed = new HashMap<>();
    private final List<EvaluatedCall> evaluatedCalls = new ArrayList<>();
    private final Map<Callee, List<Value>> delegations = new HashMap<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Assigned> assigned = new ArrayList<>();
    private final Set<Span> effects = new LinkedHashSet<>();

    private final Set<Span> executions = new LinkedHashSet<>();
    private final Set<Method> active = Collections.newSetFromMap(new IdentityHashMap<>());
    private final int depth;
    private final Evaluation evaluation;
    private final Receiver receiver;
    private final Optional<Span> instead;
    private @Nullable BodyTypes types;

    public MethodState(ProgramIndex module, EnclosingMember place) {
        this(module, place, new Receiver(Optional.empty()), false);
    }

    public MethodState(ProgramIndex module, EnclosingMember place, Receiver receiver, boolean seeksNames) {
        this(module, place, receiver, 0, new Evaluation(place, seeksNames), Optional.empty());
    }

    private MethodState(
            ProgramIndex module,
            EnclosingMember place,
            Receiver receiver,
            int depth,
            Evaluation evaluation,
            Optional<Span> instead) {
        this.instead = instead;
        this.module = module;
        this.place = place;
        this.depth = depth;
        this.evaluation = evaluation;
        this.receiver = receiver;
        this.variables = new VariableScopes(
                evaluation.memory(), name -> syntax().variable(name).map(LocalVariable::declaration));
        variables.open();
    }

    /** Returns the state of an inlined callee. If it is in another file, its findings are reported at {@code call}. */
    public MethodState inside(EnclosingMember helper, Optional<Span> call, Receiver target) {
        MethodState callee = new MethodState(module, helper, target, depth + 1, evaluation, instead.or(() -> call));
        Budget.spend(100);
        callee.active.addAll(active);
        helper.method().ifPresent(callee.active::add);
        return callee;
    }

    /** Maps a position to the file that is being checked. */
    public Span seen(Span at) {
        return instead.orElse(at);
    }

    public ProgramIndex module() {
        return module;
    }

    public MethodLookup methods() {
        return module.methods();
    }

    public EnclosingMember place() {
        return place;
    }

    public SourceFile file() {
        return place.in().file();
    }

    public Names names() {
        return module.names(file());
    }

    /** The qualified name of a type as written here. */
    public String qualified(String type) {
        return names().qualified(type, place.className());
    }

    public BodyTypes types() {
        if (types == null) {
            types = BodyTypes.in(module, place.in(), place.method());
        }
        return types;
    }

    public BodySyntax syntax() {
        return types().syntax();
    }

    public CalleeResolver callees() {
        return types().callees();
    }

    public VariableScopes variables() {
        return variables;
    }

    public List<SqlUse> uses() {
        return uses;
    }

    /** Returns a view of the uses that were recorded after the first {@code count}. */
    public List<SqlUse> usesSince(int count) {
        return uses.subList(count, uses.size());
    }

    /** Records a string that reaches no known library. */
    public void use(TextExpression text, Span at, boolean run) {
        uses.add(new SqlUse(text, at, run, Optional.empty()));
    }

    public void report(Rule rule, Span at, String message, String fix) {
        problems.add(new Problem(rule, at, message, fix));
    }

    /** Records an argument that must be the claim's epoch. */
    public void passEpoch(String to, Span at, Provenance source) {
        passed.add(new Passed(to, at, source));
    }

    /** A lambda or local class has the permissions of the method that it implements. */
    public void permit(int firstUse, Callee implemented) {
        Permissions.Rights rights = Permissions.rights(implemented, Optional.empty(), place.className());
        if (rights.isSome()) {
            usesSince(firstUse).forEach(use -> implementing.merge(use, rights, Permissions.Rights::and));
        }
    }

    /** Returns the permissions that apply to a use. */
    public Permissions.Rights rights(SqlUse use) {
        Permissions.Rights own = new Permissions.Rights(place.permission(), place.claims(), false);
        return implementing.getOrDefault(use, own).and(own);
    }

    public IdentityHashMap<Expression, CallSite> calls() {
        return calls;
    }

    public Optional<CallSite> site(Expression call) {
        return Optional.ofNullable(calls().get(call));
    }

    /** Returns the calls in the order of their execution, apart from loops. */
    public List<Expression> callsInOrder() {
        return calls.keySet().stream()
                .sorted(Comparator.comparingInt(call -> call.span().end()))
                .toList();
    }

    /** Returns the bodies of the callees that were evaluated with this method's arguments. */
    public IdentityHashMap<Expression, MethodState> inlined() {
        return inlined;
    }

    /** Returns the calls that were not evaluated because of a limit. */
    public Map<Span, Callee> unfollowed() {
        return unfollowed;
    }

    /** Returns the loops and lambdas in which each iteration has its own claim. */
    public Set<Span> claimLoops() {
        return claimLoops;
    }

    /** Returns the method body or initializer that was evaluated, if any. */
    public List<Statement> code() {
        return code;
    }

    public Memory memory() {
        return evaluation.memory();
    }

    public Receiver receiver() {
        return receiver;
    }

    public Evaluation evaluation() {
        return evaluation;
    }

    /** Records that a call executes SQL. */
    public void execute(Expression call, SqlUse use, Operation.Outcome outcome) {
        use.complete();
        use.mark(SqlUse.Trait.COUNTED);
        executed.computeIfAbsent(call, key -> new ArrayList<>()).add(new Execution(use, outcome));
        if (outcome == Operation.Outcome.NOTHING) {
            use.discardCount(seen(call.span()));
        }
    }

    /** Records that a call executes one of these statements, and none that was recorded for it before. */
    public void executeOnly(Expression call, List<SqlUse> statements) {
        executed.remove(call);
        uses.addAll(statements);
        statements.forEach(use -> execute(call, use, Operation.Outcome.COUNT));
    }

    public List<Execution> executedBy(Expression call) {
        return executed.getOrDefault(call, List.of());
    }

    public List<Passed> passed() {
        return passed;
    }

    public List<RequiredEpoch> requiredEpochs() {
        return requiredEpochs;
    }

    public TypedBody typed() {
        return CallGraph.of(module).body(types().member());
    }

    public Set<Handed> handed() {
        return handed;
    }

    /** Returns the expressions whose epoch is foreign, and the objects that are made with an unknown one. */
    public IdentityHashMap<Expression, Provenance> foreign() {
        return foreign;
    }

    public List<Expression> foreignInOrder() {
        return foreign.keySet().stream()
                .sorted(Comparator.comparing(
                        Expression::span, Comparator.comparingInt(Span::end).thenComparingInt(Span::start)))
                .toList();
    }

    /** Returns the values that this evaluation takes for some expressions, whatever their code says. */
    public Map<Span, Value> assumed() {
        return assumed;
    }

    public List<EvaluatedCall> evaluatedCalls() {
        return evaluatedCalls;
    }

    /** Returns the arguments of {@code super(...)} or {@code this(...)}. */
    public Map<Callee, List<Value>> delegations() {
        return delegations;
    }

    public List<Problem> problems() {
        return problems;
    }

    /** Returns the assignments to fields and variables. */
    public List<Assigned> assigned() {
        return assigned;
    }

    /** The calls that reach beyond the database. */
    public Set<Span> effects() {
        return effects;
    }

    /** The calls that run an execution from its beginning to its end. */
    public Set<Span> executions() {
        return executions;
    }

    /** Whether the budget allows evaluating one more callee. */
    public boolean mayInline() {
        return depth < MAX_CALL_DEPTH && evaluation.mayInline();
    }

    /** Adds SQL that any method may execute, so that only its bindings are checked here. */
    public void useDeclared(SqlUse use) {
        use.mark(SqlUse.Trait.CHECKED_ELSEWHERE);
        uses.add(use);
        implementing.put(
                use, new Permissions.Rights(new Permission.FencedWrite(List.of(), place.className()), false, false));
    }

    /** Adds SQL that a callee executes, with the permissions that it has there. */
    public void adopt(SqlUse use, MethodState callee) {
        uses.add(use);
        implementing.put(use, callee.rights(use));
    }

    /** Whether a call of this method is being evaluated. */
    public boolean isWithin(Method method) {
        return active.contains(method);
    }

    /** Most string helpers outside a fenced write build no SQL, so fewer levels of them are evaluated. */
    public boolean mayInlineString() {
        return depth < MAX_STRING_DEPTH || evaluation.seeksNames() || place.isFencedWrite();
    }

    public boolean isInlined() {
        return depth > 0;
    }
}
