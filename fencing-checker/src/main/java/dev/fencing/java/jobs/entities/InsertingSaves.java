package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proves that saving an object inserts a row. It must be new, and its key must be absent or a fresh random value. With
 * any other key, a library overwrites the row that has it.
 */
public final class InsertingSaves {

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Entity entity;
    private final List<KnownField> keyFields;

    private final Deque<Mention> pending = new ArrayDeque<>();
    private final Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The values that the object's key may be given. */
    private final List<Mention> keys = new ArrayList<>();

    /** Whether every source of the object has been followed to its creation. */
    private boolean isTraced = true;

    private boolean isCreated;

    /** The calls that make or fill the object without any source, such as those of a generated mapper. */
    private final List<Mention> generated = new ArrayList<>();

    private InsertingSaves(OrmAnalysis orm, Entity entity, List<KnownField> keyFields) {
        this.orm = orm;
        this.graph = orm.graph();
        this.entity = entity;
        this.keyFields = keyFields;
    }

    /** Whether a call such as {@code save(row)} changes no existing row of an entity. */
    public static boolean areSavedBy(OrmAnalysis orm, Member member, Expression.Call save, Entity entity) {
        return Budget.separately(
                        () -> new InsertingSaves(orm, entity, orm.entities().keyFields(entity)).inserts(member, save))
                .orElse(false);
    }

    /**
     * Whether the code is seen to give the saved object a key that a row may have already. This is no proof of the
     * opposite, and serves only the survey.
     */
    public static boolean areGivenOldKey(OrmAnalysis orm, Member member, Expression.Call save, Entity entity) {
        InsertingSaves rows = new InsertingSaves(orm, entity, orm.entities().keyFields(entity));
        return Budget.separately(() -> rows.getsOldKey(member, save)).orElse(true);
    }

    /** Returns the values that the code gives one field of the object that a call saves. */
    public static List<Mention> valuesOf(
            OrmAnalysis orm, Member member, Expression.Call save, Entity entity, KnownField field) {
        InsertingSaves rows = new InsertingSaves(orm, entity, List.of(field));
        rows.trace(member, save);
        return rows.keys;
    }

    private void trace(Member member, Expression.Call save) {
        TypedBody body = graph.body(member);
        follow(member, save.arguments().isEmpty() ? List.of(body.receiver(save)) : save.arguments());
        while (!pending.isEmpty()) {
            Budget.spend(50);
            visit(pending.pop());
        }
        isTraced &= isCreated;
    }

    /** Whether Spring Data tells that the object is new by asking it, or by its version, and not by its key. */
    private boolean isNewWhateverItsKey(Member member, Expression.Call save) {
        if (graph.module()
                .hasSupertype(entity.className(), type -> Names.simple(type).equals(ManagedEntities.PERSISTABLE))) {
            return graph.applicationTypes(entity.className())
                    .flatMap(Known::methods)
                    .filter(each -> each.method().name().equals("isNew"))
                    .map(graph::body)
                    .noneMatch(body -> body.syntax().expressions().stream()
                            .anyMatch(each ->
                                    isKey(body, each) || Trees.methodOf(each).equals("getId")));
        }
        return orm.entities()
                .nullVersion(entity)
                .filter(version -> valuesOf(orm, member, save, entity, version).stream()
                        .allMatch(value -> Trees.isLiteral(value.at(), "null")))
                .isPresent();
    }

    private boolean inserts(Member member, Expression.Call save) {
        TypedBody body = graph.body(member);
        trace(member, save);
        if (!isTraced && orm.origins().mayBeLoaded(member, orm.origins().saved(body, save))) {
            return false;
        }
        // The call is a library's, so its name says what it does.
        boolean goesByKey = ManagedEntities.savesByKey(graph.module().withSupertypes(body.owner(save)));
        if (!goesByKey && save.name().startsWith("save") && isNewWhateverItsKey(member, save)) {
            return true;
        }
        // A converter or a framework has made the object, and is not expected to assign a key that is generated.
        if (!isTraced && (goesByKey || !orm.entities().isInsertedWhenNew(entity))) {
            return false;
        }
        keyFields.forEach(field ->
                field.field().initializer().ifPresent(value -> keys.add(new Mention(Member.of(field), value))));
        return hasOnlyNewKeys();
    }

    private boolean getsOldKey(Member member, Expression.Call save) {
        trace(member, save);
        // The method may set the key through another name for the object, such as a lambda's parameter.
        TypedBody body = graph.body(member);
        body.syntax().expressions().forEach(each -> keys.addAll(keysAt(body, each, new HashSet<>())));
        CopiedKeys copied = new CopiedKeys(graph, keyNames());
        return !hasOnlyNewKeys() || generated.stream().anyMatch(copied::isCopiedBy);
    }

    private boolean hasOnlyNewKeys() {
        return keys.stream()
                .allMatch(key -> Trees.isLiteral(key.at(), "null")
                        || new FreshValues(graph.module()).repeated(key).isEmpty());
    }

    private void follow(Member member, List<Expression> values) {
        values.stream().filter(visited::add).forEach(value -> pending.add(new Mention(member, value)));
    }

    private void visit(Mention object) {
        TypedBody body = graph.body(object.member());
        Expression value = object.at();
        List<Expression> same = body.syntax().sources().operands(value);
        if (Trees.isFunction(value)) {
            follow(body.member(), body.syntax().results(value));
        } else if (!mayHoldRow(body.type(value)) || value instanceof Expression.Value) {
            return;
        } else if (!same.isEmpty()) {
            follow(body.member(), same);
        } else if (body.syntax().variable(value).isPresent()) {
            variable(body, value, body.syntax().variable(value).get());
        } else if (value instanceof Expression.Element element) {
            follow(body.member(), List.of(element.array()));
        } else if (value instanceof Expression.Call || value instanceof Expression.New) {
            result(body, body.syntax().asCall(value));
        } else if (!Trees.isItself(value)) {
            input(body, value);
        } else {
            ofCallers(body.member(), TypedBody.RECEIVER);
        }
    }

    private boolean mayHoldRow(StaticType type) {
        return !type.content().isKnown()
                || type.arguments().stream().anyMatch(this::mayHoldRow)
                || type.content().isVariable()
                || graph.mayBe(type.content().name(), entity.className());
    }

    private void variable(TypedBody body, Expression name, LocalVariable variable) {
        BodySyntax syntax = body.syntax();
        follow(body.member(), syntax.sources().assigned(variable));
        syntax.uses(variable.declaration()).forEach(use -> changesThrough(body, use));
        int position = body.member().positionOf(variable);

        if (position >= 0) {
            ofCallers(body.member(), position);
        } else if (syntax.sources().assigned(variable).isEmpty()) {
            input(body, name);
        }
    }

    /** Follows the input of a lambda or method reference to the collection whose elements it gets. */
    private void input(TypedBody body, Expression value) {
        Optional<Expression> container = body.containerOfInput(value);
        follow(body.member(), container.stream().toList());
        isTraced &= container.isPresent();
    }

    private void ofCallers(Member method, int position) {
        isTraced &= !graph.callers(method).isEmpty();
        graph.callers(method)
                .forEach(site ->
                        follow(site.caller(), graph.body(site.caller()).operands(site.call(), position, false)));
    }

    /** Records the keys that a use of a variable assigns, and the objects that it adds to a collection. */
    private void changesThrough(TypedBody body, Expression use) {
        follow(body.member(), body.syntax().usesOfCopy(use));
        for (Optional<Expression> at = body.syntax().parent(use);
                at.isPresent();
                at = body.syntax().parent(at.get())) {
            keysAt(body, at.get(), new HashSet<>()).forEach(keys::add);
            if (at.get() instanceof Expression.Call call) {
                if (body.type(use).isContainer() && Containers.mutates(call.name())) {
                    follow(body.member(), call.arguments());
                }
                ManagedEntities.copiesInto(body.owner(call), call.name())
                        .filter(into -> into < call.arguments().size()
                                && call.arguments().get(into).span().equals(use.span()))
                        .ifPresent(any -> generated.add(new Mention(body.member(), call)));
                isTraced &= ManagedEntities.copiesInto(body.owner(call), call.name())
                                .isEmpty()
                        && !(body.type(use).isContainer() && orm.types().mayFill(body, call, use));
            }
        }
    }

    private void result(TypedBody body, Expression.Call call) {
        List<Member> callees = body.targetsWithBody(call);
        List<Expression> receiver = body.operands(call, TypedBody.RECEIVER, false);
        if (Containers.isContainer(body.owner(call))) {
            boolean isMade =
                    call.name().equals(BodySyntax.CONSTRUCTOR) || Callbacks.flow(call.name()) == Callbacks.Flow.MAP;
            follow(body.member(), isMade ? List.of() : receiver);
            follow(body.member(), call.name().equals("collect") ? List.of() : call.arguments());
        } else if (call.name().equals(BodySyntax.CONSTRUCTOR)) {
            isCreated = true;
            isTraced &= isRow(body.owner(call));
            keysAt(body, call, new HashSet<>()).forEach(keys::add);
        } else if (!callees.isEmpty()) {
            keysAt(body, call, new HashSet<>()).forEach(keys::add);
            callees.forEach(callee -> follow(callee, graph.body(callee).syntax().results(callee.method())));
        } else if (body.types().passesValue(call) && body.field(call).isPresent()) {
            keysAt(body, call, new HashSet<>()).forEach(keys::add);
            follow(body.member(), receiver);
        } else {
            built(body, call);
        }
    }

    /** A generated builder names its methods after the fields, or after the parameters of the code that it calls. */
    private void built(TypedBody body, Expression.Call last) {
        List<Expression.Call> steps = Trees.chain(last);
        generated.add(new Mention(body.member(), last));
        isCreated = true;
        isTraced &= last.name().equals("build")
                && steps.stream().anyMatch(step -> step.name().equals("builder"));
        Set<String> setters = new HashSet<>(keyNames());
        for (Method method : entity.in().type().methods()) {
            if (Trees.hasAnnotation(method.annotations(), "Builder")) {
                TypedBody code = graph.body(new Member(entity.in(), method));
                code.syntax().expressions().stream()
                        .flatMap(each -> keysAt(code, each, new HashSet<>()).stream())
                        .forEach(key -> {
                            String name = Trees.nameOf(key.at());
                            if (method.parameters().stream()
                                    .anyMatch(each -> each.name().equals(name))) {
                                setters.add(name);
                            } else {
                                keys.add(key);
                            }
                        });
            }
        }
        steps.stream()
                .filter(step -> setters.contains(step.name()))
                .forEach(step -> step.arguments().forEach(key -> keys.add(new Mention(body.member(), key))));
    }

    /** Returns the keys that an assignment gives an object, or that a call does in the methods that it hands one to. */
    private List<Mention> keysAt(TypedBody body, Expression at, Set<Member> entered) {
        Budget.spend(10);
        if (at instanceof Expression.Assignment assignment && isKey(body, assignment.target())) {
            return List.of(new Mention(body.member(), assignment.value()));
        } else if (!(at instanceof Expression.Call || at instanceof Expression.New)) {
            return List.of();
        }
        Expression.Call call = body.syntax().asCall(at);
        List<Mention> found = new ArrayList<>();
        generatedKeys(body, call).forEach(key -> found.add(new Mention(body.member(), key)));
        boolean passesRow = call.arguments().stream()
                .anyMatch(each -> isRow(body.type(each).content().name()));
        for (Member callee : body.targetsWithBody(call)) {
            if ((passesRow || isRow(callee.className())) && entered.add(callee)) {
                TypedBody code = graph.body(callee);
                for (Expression each : code.syntax().expressions()) {
                    keysAt(code, each, entered).forEach(key -> found.add(asPassed(key, callee, body, call)));
                }
                entered.remove(callee);
            }
        }
        return found;
    }

    /** Returns the arguments that a generated setter or constructor stores as the key. */
    private List<Expression> generatedKeys(TypedBody body, Expression.Call call) {
        if (!call.name().equals(BodySyntax.CONSTRUCTOR)) {
            return isKey(body, call) && body.targetsWithBody(call).isEmpty() ? call.arguments() : List.of();
        }
        boolean isRecord = entity.in().isRecord();
        List<String> fields = entity.in()
                .fields()
                .filter(known -> !known.isStatic())
                .map(known -> known.field().name())
                .toList();
        boolean takesAll = fields.size() == call.arguments().size();
        if (!isRow(body.owner(call)) || !(body.targetsWithBody(call).isEmpty() || (isRecord && takesAll))) {
            return List.of();
        }
        isTraced &= takesAll || call.arguments().isEmpty();
        return keyFields.stream()
                .map(key -> fields.indexOf(key.field().name()))
                .filter(position -> takesAll && position >= 0)
                .map(call.arguments()::get)
                .toList();
    }

    /** Other callers of a setter or constructor pass the keys of other objects, so only this call's argument counts. */
    private Mention asPassed(Mention key, Member callee, TypedBody caller, Expression.Call call) {
        BodySyntax syntax = graph.body(key.member()).syntax();
        List<Expression> ends = syntax.sources().ends(key.at());
        return ends.stream()
                .filter(end -> ends.size() == 1 && !syntax.isReassigned(end))
                .flatMap(end -> syntax.variable(end).stream())
                .map(callee::positionOf)
                .filter(position -> position >= 0 && position < call.arguments().size())
                .map(position -> new Mention(caller.member(), call.arguments().get(position)))
                .findFirst()
                .orElse(key);
    }

    private Set<String> keyNames() {
        return keyFields.stream().map(key -> key.field().name()).collect(Collectors.toSet());
    }

    private boolean isKey(TypedBody body, Expression access) {
        return body.field(access).stream()
                .anyMatch(field ->
                        keyFields.stream().anyMatch(key -> key.qualifiedName().equals(field.qualifiedName())));
    }

    private boolean isRow(String type) {
        return graph.isApplication(type) && graph.mayBe(type, entity.className());
    }
}
