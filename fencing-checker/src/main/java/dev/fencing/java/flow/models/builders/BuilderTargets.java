package dev.fencing.java.flow.models.builders;

import dev.fencing.java.flow.models.generated.BuilderNames;
import dev.fencing.java.flow.models.generated.QueryPaths;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Jooq;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Library;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.libraries.QueryDsl;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.BuiltStatement;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import java.util.List;
import java.util.Optional;

/** Finds the table or entity of a built statement. */
record BuilderTargets(MethodState body, Evaluator evaluator) {

    private static final Library CRITERIA = Libraries.ALL.named("JPA criteria");
    private static final Library JOOQ = Libraries.ALL.named("jOOQ");
    private static final Library QUERY_DSL = Libraries.ALL.named("QueryDSL");

    /** Guesses the operations of a call on an unknown receiver from its table argument. */
    List<Operation> ofUnknown(Expression.Call call) {
        if (call.arguments().isEmpty()) {
            return List.of();
        }
        Expression table = call.arguments().get(0);
        if (new QueryPaths(body).root(table).isPresent()) {
            return QueryDsl.onFactory(call.name());
        }
        return new BuilderNames(body, evaluator).looksGenerated(table) ? Jooq.onContext(call.name()) : List.of();
    }

    /** Returns the statement that a helper starts for a table argument. */
    Optional<Value> byHelper(Expression.Call call, Optional<String> result) {
        Optional<Verb> verb = result.flatMap(QueryDsl::begins);
        for (int i = 0; i < call.arguments().size() && verb.isPresent(); i++) {
            if (new QueryPaths(body).isPath(call.arguments().get(i))) {
                return by(call, Optional.empty(), new Operation.Builds(verb.get(), i));
            }
        }
        return Optional.empty();
    }

    /** Whether this method starts a statement for a table that its callers pass. */
    private boolean isHelper(Expression table) {
        return table instanceof Expression.Name name
                && body.place()
                        .isMethod(method ->
                                QueryDsl.begins(body.qualified(method.result())).isPresent()
                                        && method.parameters().stream()
                                                .anyMatch(each -> each.name().equals(name.name())));
    }

    /** Returns the statement that a call starts. */
    Optional<Value> by(Expression.Call call, Optional<String> owner, Operation.Builds builds) {
        Expression table = call.arguments().get(builds.table());
        Optional<QueryPaths.Root> root = new QueryPaths(body).root(table);
        if (root.isPresent()) {
            Fragment name = Fragment.of(root.get().name(), table.span());
            return Optional.of(new Value.Building(
                    List.of(begun(call, builds, name, QUERY_DSL, root.get().language()))));
        }
        if (isHelper(table)) {
            return Optional.of(Value.unknown());
        }
        List<String> entities = body.types().classes(List.of(table)).stream()
                .flatMap(type -> new Generics(body.module()).possibleTypes(type).stream())
                .toList();
        if (!entities.isEmpty() && !entities.contains(Names.OBJECT)) {
            return Optional.of(new Value.Building(entities.stream()
                    .map(type -> Fragment.of(entityName(type), table.span()))
                    .map(name -> begun(call, builds, name, CRITERIA, Language.ENTITIES))
                    .toList()));
        }
        Optional<Fragment> named = new BuilderNames(body, evaluator).table(table);
        if (named.isEmpty() && evaluator.read(table) instanceof Value.Text) {
            return Optional.empty();
        }
        Fragment target = named.orElseGet(() -> Fragment.unknown(table.span()));
        return Optional.of(
                new Value.Building(List.of(begun(call, builds, target, library(call, owner), Language.SQL))));
    }

    private String entityName(String type) {
        return Entities.of(body.module()).of(type).map(Entities.Entity::name).orElseGet(() -> Names.simple(type));
    }

    private Library library(Expression.Call call, Optional<String> owner) {
        return owner.or(() -> body.callees().ownerOrSelf(call))
                .flatMap(type -> Libraries.ALL.of(body.module().withSupertypes(type)))
                .filter(QUERY_DSL::equals)
                .orElse(JOOQ);
    }

    private BuiltStatement begun(
            Expression.Call call, Operation.Builds builds, Fragment table, Library library, Language language) {
        return new BuiltStatement(call.span(), body.memory(), builds.verb(), table, library, language);
    }
}
