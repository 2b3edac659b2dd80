package dev.fencing.java.claims.methods;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.SharedTickets;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.program.types.ListedValues;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.reporting.earlier.EarlierClaimReports;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.ClaimStatements;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that each claim of a table with a ticket stores a new random value.
 *
 * <pre>{@code
 * jobs.claim(id, UUID.randomUUID());   // accepted
 * jobs.claim(id, this.workerId);       // reported: the next claim stores the same value
 * }</pre>
 *
 * <p>A claim check only compares tickets for equality. It stops a stale worker as long as no later claim stores that
 * worker's ticket. {@link FreshValues} must show that the value is made for this claim, in every caller if it is a
 * parameter. A value that cannot be traced is reported.
 */
record TicketCheck(MethodState body, DeclaredSql declared, ClaimSteps steps, FileFindings findings) {

    /** What a statement binds as a new ticket, and its position among all values. Each is empty if it is unknown. */
    private record Ticket(String name, Optional<SqlUse.Bound> bound, Optional<Integer> position) {}

    private record Why(String text, boolean isLost) {}

    private static final String FIX =
            "Call UUID.randomUUID() for each claim, and bind the result, or pass it as a parameter of its own.";
    private static final String FIX_LOST =
            "If it is a new UUID.randomUUID(), the check has lost sight of it there: make it directly before each claim, and bind it as an argument of its own. If you cannot, verify it, and give this method @UnfencedWriteAllowed. Replace any other ticket with such a UUID.";

    void check() {
        ProgramIndex module = body.module();
        if (!EpochTypes.of(module).hasTickets() || body.place().member().isEmpty()) {
            return;
        }
        Member member = body.place().member().orElseThrow();
        List<SqlUse> uses = member.hasBody()
                ? body.uses().stream().filter(SqlUse::isRun).toList()
                : declared.uses(module.methods().callee(member));
        for (SqlUse use : uses) {
            List<BoundValue> values = new ArrayList<>();
            List<Ticket> tickets = tickets(use, values).toList();
            if (tickets.isEmpty()) {
                continue;
            }
            FreshValues any = SharedTickets.freshValues(CallGraph.of(module));
            FreshValues fresh =
                    values.stream().anyMatch(each -> each.selected().isPresent()) ? any.forLockedRows() : any;
            for (Ticket ticket : tickets) {
                whyRepeated(member, ticket, fresh).ifPresent(why -> report(use, problem(member, use, ticket, why)));
            }
        }
    }

    private Problem problem(Member member, SqlUse use, Ticket ticket, Why why) {
        Span at = ticket.bound()
                .map(SqlUse.Bound::at)
                .filter(each -> member.method().span().contains(each)
                        || valueAt(body, each).isPresent())
                .orElse(use.at());
        String message = "This claim may store a ticket that an earlier claim had, so its stale holder would pass: ";
        return new Problem(Rule.UnfencedClaim, at, message + why.text() + ".", why.isLost() ? FIX_LOST : FIX);
    }

    /** The finding names its table only to an allowance, because the table is part of a baseline's fingerprint. */
    private void report(SqlUse use, Problem problem) {
        List<TableName> tables = steps.claimedBy(use, StatementContext.of(body, use));
        List<AllowanceAnnotation> allowances = body.place().allowances();
        if (tables.isEmpty()
                || !tables.stream().allMatch(table -> allowances.stream().anyMatch(each -> each.covers(table)))) {
            body.problems().add(problem.replacing(EarlierClaimReports.ofRepeatedTicket(body, use, tables)));
            return;
        }
        for (TableName table : tables) {
            findings.add(allowances, problem.in(body.file()).withTable(table.toString()))
                    .ifPresent(allowance -> findings.allowSites(table, use.at(), allowance));
        }
    }

    /** Adds all that the statement binds to {@code values}. */
    private Stream<Ticket> tickets(SqlUse use, List<BoundValue> values) {
        Map<String, Ticket> bound = new HashMap<>();
        BindParameters placeholders =
                declared.texts(use).findFirst().map(BindParameters::in).orElse(new BindParameters(0));
        WriteContext context = StatementContext.of(body, use);
        WriteContext.Values recorded = (name, ordinal) -> {
            Optional<SqlUse.Bound> own = use.bound(name, ordinal, placeholders);
            boolean isPlaced = name.isEmpty()
                    && ordinal < placeholders.beforeGaps()
                    && use.bound(name, 0, placeholders).map(SqlUse.Bound::at).equals(own.map(SqlUse.Bound::at));
            // A claim that locks first is only found if its keys keep the query that they come from.
            BoundValue value = context.values().boundTo(name, ordinal).orElse(BoundValue.named(name + "#" + ordinal));
            bound.put(value.identity(), new Ticket(name, own, isPlaced ? Optional.of(ordinal) : Optional.empty()));
            values.add(value);
            return Optional.of(value);
        };
        return steps.in(use, context.with(context.configuredTables(), recorded), ClaimStatements::claimsIn)
                .flatMap(claim -> claim.tickets().stream())
                .map(value -> bound.getOrDefault(value.identity(), new Ticket("", Optional.empty(), Optional.empty())))
                .distinct()
                // Outside a claim method, this is the insert of a new job from its object.
                .filter(ticket -> body.place().claims()
                        || ticket.bound()
                                .map(SqlUse.Bound::source)
                                .filter(each -> each instanceof Provenance.Claim || each.isForeign())
                                .isEmpty());
    }

    private Optional<Why> whyRepeated(Member member, Ticket ticket, FreshValues fresh) {
        Optional<Span> at = ticket.bound().map(SqlUse.Bound::at);
        List<Parameter> parameters = member.method().parameters();
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            if (!at.equals(Optional.of(parameter.span()))) {
                continue;
            }
            String type = body.qualified(parameter.type());
            Optional<KnownField> component = boundComponent(member, type, ticket.name());
            if (component.isPresent() || EpochTypes.of(body.module()).isTicket(type)) {
                return fresh.ofCallers(member, i, component.stream().toList()).map(TicketCheck::describe);
            }
        }
        return at.flatMap(span -> valueAt(body, span))
                .map(value -> ticket.position()
                        .flatMap(position ->
                                new ListedValues(BodyTypes.in(body.module(), value.member())).at(value.at(), position))
                        .map(element -> new Mention(value.member(), element))
                        .orElse(value))
                .map(value -> fresh.repeated(value).map(TicketCheck::describe))
                .orElse(Optional.of(new Why("its value cannot be traced", true)));
    }

    /** Returns the component of a record that a mapper or repository binds by a name, as in {@code claim.ticket}. */
    private Optional<KnownField> boundComponent(Member member, String type, String name) {
        ProgramIndex module = body.module();
        // In claim.parent.ticket, the component belongs to another record.
        if (member.hasBody()
                || module.field(type, Names.simple(Names.parent(name))).isPresent()) {
            return Optional.empty();
        }
        return module.field(type, Names.simple(name).replace("(", ""))
                // An explicit accessor may compute another value.
                .filter(each -> each.in().isRecord()
                        && module.methods().of(each.in(), each.field().name()).isEmpty()
                        && !new Usages(module).calls(member).isEmpty());
    }

    /**
     * The statement, or the value that it binds, may be in a helper that has been evaluated as a part of the method.
     */
    private Optional<Mention> valueAt(MethodState in, Span at) {
        Optional<Member> member = in.place()
                .member()
                .filter(each -> each.in().file().path().equals(body.file().path())
                        && each.method().span().contains(at));
        if (member.isPresent()) {
            return new BoundValueTracer(in)
                    .traced()
                    .flatMap(values -> values.argumentAt(at))
                    .map(value -> new Mention(member.get(), value));
        }
        return in.inlined().values().stream()
                .flatMap(helper -> valueAt(helper, at).stream())
                .findFirst();
    }

    private static Why describe(FreshValues.Repeated repeated) {
        Member member = repeated.value().member();
        return new Why(
                member.in().file().written(repeated.value().at().span()) + " in "
                        + member.in().type().name() + "." + member.method().name() + " " + repeated.why(),
                repeated.isLost());
    }
}
