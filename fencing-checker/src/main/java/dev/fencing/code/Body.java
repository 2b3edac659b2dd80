package dev.fencing.code;

import dev.fencing.code.Module.KnownField;
import dev.fencing.code.library.Operation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Memory;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Variables;
import dev.fencing.rule.Bindings.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What is gathered while the code of one place is read. */
final class Body {

    /** What is passed to a parameter that carries the epoch. */
    record Passed(String to, Span at, Source source) {}

    /**
     * A use of a text with the arguments of a call in it that reached a parameter.
     *
     * @param inPlace whether the text that the method gives back is read in place of the call
     */
    record Handed(Callee callee, Span call, List<Value> arguments, List<Span> spans, boolean inPlace) {}

    /**
     * An assignment.
     *
     * @param field the field of the object itself that it is to, if it is to none of the variables
     * @param value what the field or variable holds then
     */
    record Assigned(Expression.Assignment at, Optional<KnownField> field, Value value) {
        Assigned unknown() {
            return new Assigned(at, field, Value.unknown());
        }
    }

    /** A call that executes SQL, and what it returns. */
    record Execution(SqlUse use, Operation.Outcome outcome) {}

    private final Module module;
    private final Place place;
    private final Variables variables;

    private final List<SqlUse> uses = new ArrayList<>();
    private final IdentityHashMap<SqlUse, Helpers.Rights> implementing = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, CallSite> calls = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, List<Execution>> executed = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Body> inlined = new IdentityHashMap<>();
    private final Map<Span, Callee> unfollowed = new LinkedHashMap<>();
    private final Set<Span> claimLoops = new HashSet<>();
    private final List<Statement> code = new ArrayList<>();
    private final List<Passed> passed = new ArrayList<>();
    private final List<Handed> handed = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Assigned> assigned = new ArrayList<>();
    private final Set<Span> effects = new LinkedHashSet<>();

    private final Set<Span> executions = new LinkedHashSet<>();
    private final int depth;
    private final Budget budget;
    private final Receiver receiver;
    private final Optional<Span> instead;

    Body(Module module, Place place) {
        this(module, place, new Receiver(Optional.empty()));
    }

    Body(Module module, Place place, Receiver receiver) {
        this(module, place, receiver, 0, new Budget(), new Memory(), Optional.empty());
    }

    private Body(
            Module module,
            Place place,
            Receiver receiver,
            int depth,
            Budget budget,
            Memory memory,
            Optional<Span> instead) {
        this.instead = instead;
        this.module = module;
        this.place = place;
        this.depth = depth;
        this.budget = budget;
        this.receiver = receiver;
        this.variables = new Variables(memory);
        variables.open();
    }

    /**
     * For a helper that is read in place of its call.
     *
     * @param call where it is called, if it stands in another file: what it does is seen there
     */
    Body inside(Place helper, Optional<Span> call, Receiver target) {
        return new Body(module, helper, target, depth + 1, budget, memory(), instead.or(() -> call));
    }

    /** Where something is seen by those who look at the file whose code is being read. */
    Span seen(Span at) {
        return instead.orElse(at);
    }

    Module module() {
        return module;
    }

    Place place() {
        return place;
    }

    SourceFile file() {
        return place.in().file();
    }

    Names names() {
        return module.names(file());
    }

    /** The qualified name of a type as written here. */
    String qualified(String type) {
        return names().qualified(type, place.className());
    }

    Variables variables() {
        return variables;
    }

    List<SqlUse> uses() {
        return uses;
    }

    /** What stands in code that implements a method may write what that method may. */
    void permit(int firstUse, Callee implemented) {
        Helpers.Rights rights = Helpers.rights(implemented, Optional.empty(), place.className());
        if (rights.isSome()) {
            uses.subList(firstUse, uses.size()).forEach(use -> implementing.merge(use, rights, Helpers.Rights::and));
        }
    }

    /** What a text may do where it stands. */
    Helpers.Rights rights(SqlUse use) {
        Helpers.Rights own = new Helpers.Rights(place.permission(), place.claims(), false);
        return implementing.getOrDefault(use, own).and(own);
    }

    IdentityHashMap<Expression, CallSite> calls() {
        return calls;
    }

    /** Returns the bodies of the callees that were evaluated with this method's arguments. */
    IdentityHashMap<Expression, Body> inlined() {
        return inlined;
    }

    /** Returns the calls that were not evaluated because of a limit. */
    Map<Span, Callee> unfollowed() {
        return unfollowed;
    }

    /** Returns the loops and lambdas in which each iteration has its own claim. */
    Set<Span> claimLoops() {
        return claimLoops;
    }

    /** Returns the method body or initializer that was evaluated, if any. */
    List<Statement> code() {
        return code;
    }

    Memory memory() {
        return variables.memory();
    }

    Receiver receiver() {
        return receiver;
    }

    Budget budget() {
        return budget;
    }

    /** Records that a call executes SQL. */
    void execute(Expression call, SqlUse use, Operation.Outcome outcome) {
        use.positions().complete();
        executed.computeIfAbsent(call, key -> new ArrayList<>()).add(new Execution(use, outcome));
        if (outcome == Operation.Outcome.NOTHING) {
            use.discardCount(seen(call.span()));
        }
    }

    List<Execution> executedBy(Expression call) {
        return executed.getOrDefault(call, List.of());
    }

    List<Passed> passed() {
        return passed;
    }

    List<Handed> handed() {
        return handed;
    }

    List<Problem> problems() {
        return problems;
    }

    /** What is given to fields and variables here. */
    List<Assigned> assigned() {
        return assigned;
    }

    /** The calls that reach beyond the database. */
    Set<Span> effects() {
        return effects;
    }

    /** The calls that run an execution from its beginning to its end. */
    Set<Span> executions() {
        return executions;
    }

    /** Whether the budget allows evaluating one more callee. */
    boolean mayInline() {
        return budget.allowsCall(depth);
    }

    /** Adds SQL that a callee executes, with the permissions that it has there. */
    void adopt(SqlUse use, Body callee) {
        uses.add(use);
        implementing.put(use, callee.rights(use));
    }
}
