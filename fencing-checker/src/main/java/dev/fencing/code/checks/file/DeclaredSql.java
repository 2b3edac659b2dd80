package dev.fencing.code.checks.file;

import dev.fencing.code.models.mybatis.MapperScripts;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.SqlSource;
import dev.fencing.text.Expansion;
import java.util.List;
import java.util.Map;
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

    public Stream<ParsedSql> texts(SqlUse use) {
        return Expansion.of(use.text()).stream()
                .flatMap(text -> MapperScripts.of(text, use.language()).orElse(List.of()).stream())
                .map(text -> module.sql().parse(text.atUse()));
    }
}
