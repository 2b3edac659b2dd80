package dev.fencing.java.claims.methods;

import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.proof.claim.TicketQuery;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the methods of repositories and mappers that select rows by their ticket.
 *
 * <pre>{@code
 * jobs.claim(ticket);
 * List<Job> mine = jobs.findByTicket(ticket);
 * }</pre>
 *
 * <p>Every row of the result has the ticket that was passed, so reading it cannot give a stale worker its successor's.
 * That needs an equality which every row satisfies. So a name with {@code Or} does not count, and all variants of the
 * SQL must compare the same parameter.
 *
 * @param entities the declarations in the names that entity queries use
 */
public record TicketFinders(DeclaredSql declared, Declarations entities) {

    /** Call it before any method is evaluated. */
    public void declare() {
        ProgramIndex module = declared.module();
        EpochTypes types = EpochTypes.of(module);
        if (!types.hasTickets()) {
            return;
        }
        module.allTypes()
                .filter(ProgramIndex.Known::isInterface)
                .flatMap(in -> Member.of(in).stream())
                .forEach(member -> {
                    Callee callee = module.methods().callee(member);
                    String row = new TypeScope(module, member)
                            .result(member.method())
                            .content()
                            .name();
                    if (callee.parameterTypes().stream().anyMatch(types::isTicket)
                            && new EpochObjects(module).fields(row).anyMatch(each -> types.isEpochColumn(each.field()))
                            && module.methods().namedBodies(callee).isEmpty()) {
                        position(member, callee, row).ifPresent(ticket -> types.declareFinder(callee, ticket, row));
                    }
                });
    }

    private Optional<Integer> position(Member member, Callee callee, String row) {
        List<Optional<Integer>> all = declared.uses(callee).stream()
                .flatMap(use -> declared.texts(use).map(text -> position(member, use, text)))
                .distinct()
                .toList();
        if (all.isEmpty()) {
            return derived(member, row);
        }
        return all.size() == 1 ? all.get(0) : Optional.empty();
    }

    private Optional<Integer> position(Member member, SqlUse use, ParsedSql text) {
        List<ClaimTable> tables = use.language() == Operation.Language.ENTITIES
                ? entities.claims()
                : EpochTypes.of(declared.module()).tables();
        List<Span> parameters =
                member.method().parameters().stream().map(Parameter::span).toList();
        return tables.stream()
                .flatMap(table -> TicketQuery.of(text.tokens(), table).stream())
                .filter(query -> !query.parameter().contains("."))
                .flatMap(query -> use.bound(query.parameter(), query.ordinal(), BindParameters.in(text)).stream())
                .map(bound -> parameters.indexOf(bound.at()))
                .filter(position -> position >= 0)
                .findFirst();
    }

    /** {@code findByStatusAndTicket}. An operator, as in {@code IdBetween}, would shift the parameters. */
    private Optional<Integer> derived(Member member, String row) {
        ProgramIndex module = declared.module();
        List<Optional<KnownField>> attributes = DerivedQuery.ofFinder(
                        member.method().name())
                .stream()
                .flatMap(query -> query.requiredParts().stream())
                .map(each -> module.fieldSignature(row, Names.property("get" + each)))
                .toList();
        if (!isDerived(member, row)) {
            return Optional.empty();
        }
        return IntStream.range(0, attributes.size())
                .takeWhile(i -> attributes.get(i).isPresent())
                .filter(i -> EpochTypes.of(module)
                        .isEpochColumn(attributes.get(i).orElseThrow().field()))
                .boxed()
                .findFirst();
    }

    /** Whether Spring Data derives the query from the method's name. A declared or named query takes precedence. */
    private boolean isDerived(Member member, String row) {
        ProgramIndex module = declared.module();
        boolean returnsOwnEntity = new Repositories(module)
                .entity(StaticType.of(member.className()))
                .filter(entity -> entity.name().equals(row))
                .isPresent();
        boolean declaresQuery = member.method().annotations().stream()
                .anyMatch(each -> each.type().endsWith("Query"));
        if (!returnsOwnEntity || declaresQuery) {
            return false;
        }
        String namedQuery = "." + member.method().name();
        return module.type(row)
                .filter(in -> Trees.find(in.type(), Expression.Text.class)
                        .noneMatch(each -> each.text().text().endsWith(namedQuery)))
                .isPresent();
    }
}
