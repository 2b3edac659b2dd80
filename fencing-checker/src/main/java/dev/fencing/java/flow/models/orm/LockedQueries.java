package dev.fencing.java.flow.models.orm;

import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognises the queries whose rows JPA locks, and those that Spring Data derives from a method's name. */
public final class LockedQueries {

    private LockedQueries() {}

    /** Whether a repository's method has a {@code @Lock} that locks rows. */
    public static boolean isLocked(Member method) {
        return method.method().annotations().stream()
                .anyMatch(each -> each.is("Lock")
                        && Attribute.constants(each, "value").stream().anyMatch(EntityLocking::locksRows));
    }

    /** Whether that lock also keeps other transactions from locking the row. */
    public static boolean isExclusive(Member method) {
        return method.method().annotations().stream()
                .anyMatch(each ->
                        each.is("Lock") && Attribute.constants(each, "value").contains("PESSIMISTIC_WRITE"));
    }

    /** Spells a locked query for the entities of a claim table as in SQL, with the stored value for each status. */
    public static SqlText withLock(ProgramIndex module, SqlText query, TableName name, ClaimTable table) {
        SqlText plain = query;
        for (Entities.Entity entity : Entities.of(module).inQueries(name)) {
            plain = new ClaimEntity(Entities.of(module), entity, table).withStatusLiterals(plain);
        }
        return SqlText.of(plain.text().replaceFirst("(?is)^.*?\\bFROM\\b", "SELECT * FROM") + " FOR UPDATE");
    }

    /**
     * Whether a query has such a lock when a call runs it: from its chain, or from a statement that always follows its
     * variable.
     */
    public static boolean isLocked(BodySyntax syntax, Expression call) {
        return syntax.chain(call)
                .takeWhile(each -> !syntax.isReassigned(each) && !EntityLocking.takesQuery(Trees.methodOf(each)))
                .flatMap(each -> each instanceof Expression.Call step ? Stream.of(step) : earlierSettings(syntax, each))
                .anyMatch(LockedQueries::setsLock);
    }

    private static Stream<Expression.Call> earlierSettings(BodySyntax syntax, Expression query) {
        return syntax.usesOf(query)
                .flatMap(use -> syntax.calledOn(use).stream())
                .map(syntax::lastOfChain)
                .filter(last -> last.span().end() <= query.span().start()
                        && syntax.container(last)
                                        .filter(Statement.Run.class::isInstance)
                                        .flatMap(syntax::container)
                                        .orElse(null)
                                instanceof Statement.Block block
                        && block.span().contains(query.span()))
                .flatMap(last -> Trees.chain(last).stream());
    }

    /** Whether one call of such a chain does. */
    public static boolean setsLock(Expression.Call step) {
        return step.name().equals("setLockMode")
                && step.arguments().stream().map(Trees::nameOf).anyMatch(EntityLocking::locksRows);
    }

    /** Returns the query of a repository's method such as {@code findByIdAndEpoch}. */
    public static Optional<String> derived(ProgramIndex module, Member method) {
        return isDelete(method) ? Optional.empty() : derived(module, method, "SELECT e");
    }

    /** Returns the statement with the condition of a method such as {@code deleteByStatus}. */
    public static Optional<String> derivedDelete(ProgramIndex module, Member method) {
        return isDelete(method) ? derived(module, method, "DELETE") : Optional.empty();
    }

    private static boolean isDelete(Member method) {
        return method.method().name().matches("(delete|remove).*");
    }

    private static Optional<String> derived(ProgramIndex module, Member method, String verb) {
        return new Repositories(module)
                .entity(StaticType.of(method.className()))
                .flatMap(type -> Entities.of(module).of(type.name()))
                .flatMap(entity -> DerivedConditions.of(
                                method.method(),
                                name -> module.fieldSignature(entity.className(), name)
                                        .isPresent())
                        .map(condition -> verb + " FROM " + entity.name() + " e WHERE " + condition));
    }
}
