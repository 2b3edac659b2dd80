package dev.fencing.java.flow.queries;

import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.models.orm.LockedQueries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The SQL of the methods that have it in an annotation or in a mapper file.
 *
 * @param unreliable see {@code ProjectInputs}
 */
public record DeclaredSql(ProgramIndex module, Map<String, List<SqlSource>> mapperSql, Set<String> unreliable) {

    public DeclaredSql(ProgramIndex module, Map<String, List<SqlSource>> mapperSql) {
        this(module, mapperSql, Set.of());
    }

    public List<ParsedSql> of(Callee callee) {
        return Stream.concat(
                        AnnotationSql.ofSignature(module, callee).stream().flatMap(this::texts),
                        mapperSql.getOrDefault(callee.owner() + "." + callee.name(), List.of()).stream()
                                .map(ParsedSql::ofString))
                .toList();
    }

    /** Returns the statements of a method, with each binding located at its parameter. */
    public List<SqlUse> uses(Callee callee) {
        List<SqlUse> uses = new ArrayList<>(AnnotationSql.ofSignature(module, callee));
        module.methods().signature(callee).ifPresent(member -> {
            for (SqlSource variant : mapperSql.getOrDefault(callee.owner() + "." + callee.name(), List.of())) {
                uses.add(bound(member, variant.text(), Operation.Language.MAPPER));
            }
        });
        return uses;
    }

    /** The same, or else the locking query that Spring Data derives from the method's name. */
    public List<SqlUse> withDerived(Callee callee) {
        List<SqlUse> uses = uses(callee);
        return !uses.isEmpty()
                ? uses
                : module
                        .methods()
                        .signature(callee)
                        .filter(LockedQueries::isLocked)
                        .flatMap(method -> LockedQueries.derived(module, method)
                                .map(query -> bound(method, SqlText.of(query), Operation.Language.ENTITIES)))
                        .stream()
                        .toList();
    }

    /** Binds the parameters of a method to a statement that it runs. */
    public SqlUse bound(Member member, SqlText text, Operation.Language language) {
        SqlUse use =
                new SqlUse(new TextExpression.Literal(text), member.method().span(), true, Optional.empty(), language);
        new StatementParameters(use, module, member.in(), Parameter::span)
                .bind(module.methods().callee(member).epochs(), member.method());
        return use;
    }

    public Stream<ParsedSql> texts(SqlUse use) {
        return Expansion.of(use.text()).stream()
                .flatMap(text -> MapperScripts.of(text, use.language()).orElse(List.of()).stream())
                .map(text -> module.sql().parse(text.atUse()));
    }
}
