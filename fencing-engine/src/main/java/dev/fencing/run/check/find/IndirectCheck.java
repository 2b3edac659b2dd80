package dev.fencing.run.check.find;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Migration;
import dev.fencing.finding.WriteSite;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import java.util.List;
import java.util.Optional;

/** Has the code that sets off a foreign key or a trigger reported, instead of the key or trigger itself. */
public final class IndirectCheck {

    private final IndirectWriteFinder writes;

    private IndirectCheck(IndirectWriteFinder writes) {
        this.writes = writes;
    }

    /**
     * Finds the foreign keys and triggers in the migrations and the scripts of some modules.
     *
     * @param schema the schema after their migrations
     */
    public static IndirectCheck of(List<LoadedModule> modules, Declarations declared, SqlRules checker, Schema schema) {
        if (declared.fenced().stream().allMatch(FencedTable::hasEpochColumn)
                || modules.stream().allMatch(each -> each.inputs().sources().isEmpty())) {
            return new IndirectCheck(IndirectWriteFinder.NONE);
        }
        // Nothing tells in which order scripts run, but a key or a trigger in any of them may be in the database.
        List<Migration> scripts = modules.stream()
                .flatMap(module -> module.inputs().scripts().stream())
                .map(script -> new Migration(script.path(), List.of(script)))
                .toList();
        SqlRules migrated = checker.withSchema(schema);
        IndirectWriteFinder writes = migrated.indirect();
        return new IndirectCheck(
                scripts.isEmpty()
                        ? writes
                        : writes.and(checker.withSchema(migrated.schemaAfter(scripts))
                                .indirect()));
    }

    /** Whether no foreign key or trigger leads to a fenced table. */
    public boolean isEmpty() {
        return writes.isEmpty();
    }

    SqlRules inform(SqlRules checker) {
        return writes.isEmpty() ? checker : checker.knowing(writes);
    }

    /** Marks the keys and triggers that are followed, and says in each path's message how it reaches its table. */
    CheckResult apply(CheckResult result) {
        return new CheckResult(
                result.findings().stream()
                        .map(each -> isFollowed(each.evidence().indirection())
                                ? each.through(each.evidence()
                                        .indirection()
                                        .map(link -> new Indirection.FollowedLink(link.links())))
                                : explained(each))
                        .toList(),
                result.sites().stream()
                        .filter(each -> each.status() != WriteSite.Status.VIOLATING || !isFollowed(each.indirection()))
                        .toList());
    }

    private boolean isFollowed(Optional<Indirection> indirection) {
        return indirection
                .filter(each -> each instanceof Indirection.Link && writes.follows(each))
                .isPresent();
    }

    private static Finding explained(Finding finding) {
        return finding.evidence()
                .paths()
                .flatMap(paths -> paths.writes().get(0).indirection())
                .map(how -> finding.saying(finding.message() + " " + how.explanation(), finding.fix()))
                .orElse(finding);
    }
}
