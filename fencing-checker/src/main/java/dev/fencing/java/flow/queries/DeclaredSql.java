package dev.fencing.code.queries;

import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mybatis.MapperScripts;
import dev.fencing.code.models.orm.LockedQueries;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The SQL of the methods that have it in an annotation or in a mapper file.
 *
 * @param unreliable see {@code Surroundings}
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
