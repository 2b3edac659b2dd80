package dev.fencing.code.checks.file;

import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mybatis.MapperScripts;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.SqlSource;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The SQL of the methods that have it in an annotation or in a mapper file. */
public record DeclaredSql(ProgramIndex module, Map<String, List<SqlSource>> mapperSql) {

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
                SqlUse use = new SqlUse(
                        new TextExpression.Literal(variant.text()),
                        member.method().span(),
                        true,
                        Optional.empty(),
                        Operation.Language.MAPPER);
                new StatementParameters(use, module, member.in(), Parameter::span)
                        .bind(callee.epochs(), member.method());
                uses.add(use);
            }
        });
        return uses;
    }

    public Stream<ParsedSql> texts(SqlUse use) {
        return Expansion.of(use.text()).stream()
                .flatMap(text -> MapperScripts.of(text, use.language()).orElse(List.of()).stream())
                .map(text -> module.sql().parse(text.atUse()));
    }
}
