package dev.fencing.java.checks.mappers;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.checks.entities.EntityCheck;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.MappedRelation;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.result.ResultFilters;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Checks the cascades that mapping files declare. */
public final class MappedCascadeCheck {

    private final ProgramIndex module;
    private final Declarations declarations;
    private final SqlRules checker;

    public MappedCascadeCheck(ProgramIndex module, Declarations declarations, LocalDate today) {
        this.module = module;
        this.declarations = declarations;
        this.checker = new SqlRules(declarations, today);
    }

    /** Checks the associations of a class. */
    public CheckResult check(MappedClass type) {
        return type.relations().stream()
                .flatMap(each -> fenced(type, each).map(table -> cascade(each, table)).stream())
                .reduce(CheckResult.empty(), CheckResult::and);
    }

    private Optional<FencedTable> fenced(MappedClass type, MappedRelation relation) {
        return relation
                .target()
                .or(() -> module.field(type.type(), relation.attribute()).map(this::target))
                .stream()
                .flatMap(each -> tables(each).stream())
                .flatMap(table -> declarations.fenced(table).stream())
                .findFirst();
    }

    /** The type of a field, or that of its elements. */
    private String target(ProgramIndex.KnownField field) {
        List<String> arguments = field.field().arguments();
        String written = arguments.isEmpty() ? field.field().type() : arguments.get(arguments.size() - 1);
        return module.qualified(written, field.in());
    }

    private List<TableName> tables(String type) {
        return Entities.of(module)
                .of(type)
                .map(Entity::tables)
                .or(() -> module.mapped(type).map(MappedClass::tables))
                .orElse(List.of());
    }

    /** Checks a cascade as an unfenced statement, so that an allowance comment applies to it. */
    private CheckResult cascade(MappedRelation relation, FencedTable table) {
        SqlText text = SqlText.builder()
                .append(relation.comments())
                .appendAt("TRUNCATE TABLE " + table.name(), relation.start())
                .build();
        CheckResult found = checker.mapper(relation.path(), module.sql().parse(text), Optional.empty(), Notation.SQL);
        return ResultFilters.map(found, each -> inWords(each, table), MappedCascadeCheck::inWords);
    }

    private static Finding inWords(Finding finding, FencedTable table) {
        return finding.rule() == Rule.UnfencedWrite
                ? finding.as(Rule.IndirectWrite)
                        .saying(
                                EntityCheck.cascadeMessage(table.name().toString()),
                                "Remove the cascade and orphanRemoval. Wherever code saves or deletes the parent, write the child rows explicitly.")
                : finding;
    }

    private static WriteSite inWords(WriteSite site) {
        String note = site.note().equals(Rule.UnfencedWrite.id()) ? Rule.IndirectWrite.id() : site.note();
        return new WriteSite(site.table(), "CASCADE", site.path(), site.start(), site.status(), note);
    }
}
