package dev.fencing.sqlrules.survey;

import dev.fencing.finding.JobStep;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.survey.InferredTable.Role;
import dev.fencing.sqlrules.survey.InferredTable.Takeover;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says who runs each statement of a job table. Only what a worker reaches after its claim can be a stale worker's. */
final class StatementActors {
    private final ClaimCandidate best;
    private final List<SurveyedStatement> claims;
    private final ClaimTable declared;
    private final boolean hasToken;
    private final TableStatements table;
    private final StatementOrder order;
    private final List<SurveyedStatement> reaping;
    private final boolean seesWorker;

    StatementActors(ClaimCandidate best, List<SurveyedStatement> claims, ClaimTable declared, boolean hasToken) {
        this.best = best;
        this.claims = claims;
        this.declared = declared;
        this.hasToken = hasToken;
        this.table = best.table();
        this.order = table.order();
        this.reaping =
                best.takeovers().stream().filter(SurveyedStatement::isQuery).toList();
        this.seesWorker = best.ends().anyMatch(each -> !claims.contains(each) && order.follows(each, claims, reaping));
    }

    InferredTable table(Map<String, String> doubts) {
        List<SurveyedStatement> ofWorker =
                table.changes().stream().filter(this::isOfWorker).toList();
        // A holder or ticket is stored for other transactions to see, so such a claim commits.
        Takeover takeover = declared.holderColumn().isEmpty()
                        && !declared.hasTicket()
                        && !ofWorker.isEmpty()
                        && ofWorker.stream().allMatch(each -> order.sharesTransaction(each, claims))
                        && claims.stream().allMatch(this::locksRow)
                ? Takeover.ROW_STAYS_LOCKED
                : best.hasLease() ? Takeover.BY_AGE : Takeover.NOT_FOUND;
        List<InferredTable.Step> steps = table.all().stream()
                .filter(each -> !each.isQuery())
                .map(each -> step(
                        each,
                        !ofWorker.contains(each)
                                ? ofOther(each)
                                : takeover == Takeover.BY_AGE ? ofWorker(each) : Role.WORKER))
                .sorted(Comparator.comparing(InferredTable.Step::role))
                .toList();
        return new InferredTable(
                declared,
                hasToken,
                declared.holderColumn().filter(this::fitsTicket).isPresent(),
                takeover,
                !best.showsLease() && takeover != Takeover.ROW_STAYS_LOCKED,
                steps,
                Stream.concat(claims.stream(), ofWorker.stream())
                        .flatMap(each -> order.jobs(each).stream())
                        .collect(Collectors.toSet()),
                doubts);
    }

    /**
     * Code that finds the jobs of an instance, as after a restart, needs the name. So does a claim that lets its owner
     * take a job again.
     */
    private boolean fitsTicket(String holder) {
        List<String> key = declared.keyColumns();
        return table.all().stream()
                .filter(each -> each.tests(holder, ColumnTest.Kind.EQUALS, ColumnTest.Kind.COMPARED))
                .noneMatch(each -> claims.contains(each)
                        || !(each.isOfEntity() || key.stream().allMatch(each::selectsBy)));
    }

    /** A changed entity may be flushed only at the commit. */
    private boolean locksRow(SurveyedStatement claim) {
        return table.withChoosing(claim)
                .anyMatch(each -> each.kind() == SurveyedStatement.Kind.UPDATE
                        || each.kind() == SurveyedStatement.Kind.LOCKING_QUERY);
    }

    private boolean isOfWorker(SurveyedStatement write) {
        if (claims.contains(write)
                || (write.tests(best.lease(), ColumnTest.Kind.LESS) && !renews(write))
                || !write.mayFind(best.status(), declared.claimedStatuses())) {
            return false;
        } else if (order.roleOf(write, claims, reaping) == Role.WORKER) {
            // A statement without any key, such as a purge, is not about the worker's own job.
            return write.isOfEntity()
                    || comparesClaim(write)
                    || write.tested()
                            .anyMatch(column -> !column.equals(best.status())
                                    && write.selectsBy(column)
                                    && (write.compares(column) || write.tested().count() <= 2));
        } else if (isReaper(write) || write.source().method().isEmpty()) {
            return false;
        }
        // A queue or a library's user may stand between the claim and its end.
        return (hasToken && write.compares(declared.epochColumn()))
                || declared.holderColumn().filter(write::compares).isPresent()
                || (!seesWorker
                        && best.ends().anyMatch(write::equals)
                        && (order.jobs(write).isEmpty()
                                ? !order.isOfRequest(write) && (order.isCalled(write) || !order.isCalled(best.claim()))
                                : write.tested().noneMatch(write::testsAge)));
    }

    /** A renewal may compare the lease too, so that it never shortens it. */
    private boolean renews(SurveyedStatement write) {
        return hasToken
                && write.compares(declared.epochColumn())
                && write.fills(best.lease())
                && !write.assigns(best.status());
    }

    private boolean isReaper(SurveyedStatement write) {
        return write.tests(best.lease(), ColumnTest.Kind.LESS) || order.follows(write, reaping, claims);
    }

    private Role ofWorker(SurveyedStatement write) {
        if (hasToken && write.compares(declared.epochColumn())) {
            return Role.WITH_TOKEN;
        } else if (declared.holderColumn()
                .filter(column -> write.tests(column, ColumnTest.Kind.EQUALS, ColumnTest.Kind.COMPARED))
                .isPresent()) {
            // The time of the claim may tell it from another one of the same holder.
            return write.compares(best.lease()) ? Role.UNPROVED : Role.WITH_NAME;
        }
        // Java may compare the token of a locked row.
        List<SurveyedStatement> checks = table.all().stream()
                .filter(each -> !each.equals(write)
                        && (claims.contains(each)
                                || comparesClaim(each)
                                || (hasToken
                                        && write.kind() == SurveyedStatement.Kind.UPDATE
                                        && each.kind() == SurveyedStatement.Kind.LOCKING_QUERY)))
                .toList();
        return mayMissOwnRow(write)
                        || write.testsAge(best.lease())
                        || comparesClaim(write)
                        || order.sharesTransaction(write, checks)
                ? Role.UNPROVED
                : Role.STALE;
    }

    private boolean mayMissOwnRow(SurveyedStatement write) {
        if (!write.isOfEntity()) {
            return declared.declaredKey().stream().anyMatch(write::selectsBy)
                    && !declared.declaredKey().stream().allMatch(write::selectsBy);
        }
        // The object may never be saved, or only carry the values for a statement that compares the token.
        return write.kind() == SurveyedStatement.Kind.VERSIONED_CHANGE
                || (!write.assigns(best.status()) && !write.assigns(best.lease()))
                || table.changes().stream()
                        .anyMatch(each -> !each.isOfEntity()
                                && each.assigns(best.status())
                                && comparesClaim(each)
                                && order.follows(each, List.of(write), claims));
    }

    private boolean comparesClaim(SurveyedStatement statement) {
        return best.claim()
                .assigned()
                .anyMatch(column -> !column.equals(best.status())
                        && !declared.declaredKey().contains(column)
                        && statement.compares(column)
                        && best.claim().changesRow()
                        && best.claim().fills(column)
                        && !(best.claim().compares(column) && best.claim().stores(column, StoredValue.Kind.UNKNOWN)));
    }

    private Role ofOther(SurveyedStatement write) {
        if (claims.contains(write)) {
            return Role.CLAIM;
        } else if (write.kind() == SurveyedStatement.Kind.INSERT) {
            return Role.ENQUEUE;
        } else if (isReaper(write) && write.mayFind(best.status(), declared.claimedStatuses())) {
            return Role.REAPER;
        }
        return order.roleOutsideJobs(write);
    }

    private InferredTable.Step step(SurveyedStatement write, Role role) {
        List<String> held = best.hasStatus() ? declared.claimedStatuses() : List.of(JobStep.HELD);
        List<String> from = write.accepted(best.status());
        if (from.isEmpty() && role == Role.CLAIM) {
            from = table.choosing(write).stream()
                    .flatMap(each -> each.accepted(best.status()).stream())
                    .distinct()
                    .toList();
        }
        if (write.kind() == SurveyedStatement.Kind.INSERT) {
            from = List.of(JobStep.NO_ROW);
        } else if (from.isEmpty()) {
            from = switch (role) {
                case CLAIM -> List.of(JobStep.FREE);
                case REQUEST, SCRIPT, OTHER -> List.of(JobStep.ANY);
                default -> held;
            };
        }
        return new InferredTable.Step(
                write, role, from, role == Role.CLAIM ? held.subList(0, 1) : after(write), order.jobs(write));
    }

    private List<String> after(SurveyedStatement write) {
        if (write.kind() == SurveyedStatement.Kind.DELETE) {
            return List.of(JobStep.NO_ROW);
        } else if (write.assigns(best.status())) {
            List<String> statuses = write.value(best.status()).constants();
            return statuses.isEmpty() ? List.of(JobStep.ANY) : statuses;
        }
        return write.kind() == SurveyedStatement.Kind.INSERT
                        || (!best.hasStatus() && write.assigns(best.lease()) && !write.fills(best.lease()))
                ? List.of(JobStep.FREE)
                : List.of();
    }
}
