package dev.fencing.driver.find;

import dev.fencing.driver.read.LoadedModule;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Migration;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.context.IndirectWrites;
import dev.fencing.schema.Schema;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.List;
import java.util.Optional;

/** Has the code that sets off a foreign key or a trigger reported, instead of the key or trigger itself. */
public final class IndirectCheck {

    private final IndirectWrites writes;

    private IndirectCheck(IndirectWrites writes) {
        this.writes = writes;
    }

    /**
     * Finds the foreign keys and triggers in the migrations and the scripts of some modules.
     *
     * @param schema the schema after their migrations
     */
    public static IndirectCheck of(
            List<LoadedModule> modules, Declarations declared, SqlChecker checker, Schema schema) {
        if (declared.fenced().stream().allMatch(FencedTable::hasEpochColumn)
                || modules.stream().allMatch(each -> each.inputs().sources().isEmpty())) {
            return new IndirectCheck(IndirectWrites.NONE);
        }
        // Nothing tells in which order scripts run, but a key or a trigger in any of them may be in the database.
        List<Migration> scripts = modules.stream()
                .flatMap(module -> module.inputs().scripts().stream())
                .map(script -> new Migration(script.path(), List.of(script)))
                .toList();
        SqlChecker migrated = checker.withSchema(schema);
        IndirectWrites writes = migrated.indirect();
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

    SqlChecker inform(SqlChecker checker) {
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
