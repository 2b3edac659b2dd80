package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.OrmRules.Fault;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.Contexts.Context;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Start;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.Reach;
import dev.fencing.code.paths.Reach.Verdict;
import dev.fencing.code.paths.Step;
import dev.fencing.code.paths.UndeclaredWrites;
import dev.fencing.code.paths.Write;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.EntryPoint;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges each path to a write, and lists the writes and entry points. A job needs a lease where its path begins, and is
 * reported there. Other code needs a {@code @NonJobWriter} on the service, and is reported at the write.
 */
public final class PathCheck {

    /**
     * A path with its verdict.
     *
     * @param step where the path is reported
     * @param foreign whether it begins in another module and enters this one at the step
     * @param callers the steps before that one, if the path is not reported where it begins
     */
    record Path(Step step, Start start, Verdict verdict, boolean foreign, List<Step> callers) {
        Path(Step step, Start start, Verdict verdict, boolean foreign) {
            this(step, start, verdict, foreign, List.of());
        }

        Step first() {
            return callers.isEmpty() ? step : callers.get(0);
        }
    }

    private final CallGraph graph;
    private final Contexts contexts;
    private final Paths paths;
    private final OrmRules rules;
    private final PathMessages messages;
    private final OrmAnalysis orm;
    private final boolean checksEveryFile;
    private @Nullable UndeclaredWrites undeclared;

    /** Unless {@code checksEveryFile}, a path is not left to the file of its write. */
    public PathCheck(OrmAnalysis orm, Paths paths, boolean checksEveryFile) {
        this.orm = orm;
        this.checksEveryFile = checksEveryFile;
        this.graph = orm.graph();
        this.contexts = orm.scopes();
        this.paths = paths;
        this.rules = new OrmRules(orm);
        this.messages = new PathMessages(graph, contexts);
    }

    /** Adds the findings and writes of a file, and returns its entry points. */
    public List<EntryPoint> check(SourceFile file, FileFindings findings) {
        Set<EntryPoint> entries = new LinkedHashSet<>();
        for (Member member : graph.members(file)) {
            List<Path> all = paths.steps(member).stream()
                    .flatMap(this::beginningAt)
                    .sorted(Comparator.comparing(Path::verdict)
                            .reversed()
                            .thenComparing(path -> rule(path.step()) != Rule.UnfencedWrite))
                    .toList();
            Set<Span> reported = new HashSet<>();
            for (Path path : all) {
                boolean isHere = path.verdict() != Verdict.ACCEPTED && !isReportedBelow(path);
                Optional<Allowance> allowance = isHere ? report(path, reported, findings) : Optional.empty();
                entries.add(entryPoint(path, allowance.isPresent()));
            }
            undeclared().stream()
                    .flatMap(each -> each.in(member).stream())
                    .map(PathCheck::endingAt)
                    .sorted(Comparator.comparing(path -> rule(path.step()) != Rule.UnfencedWrite))
                    .forEach(path -> report(path, reported, findings));
            paths.steps(member).forEach(step -> list(step, findings));
        }
        return List.copyOf(entries);
    }

    private Optional<UndeclaredWrites> undeclared() {
        if (checksEveryFile && undeclared == null) {
            undeclared = new UndeclaredWrites(orm, paths);
        }
        return Optional.ofNullable(undeclared);
    }

    private boolean isReportedBelow(Path path) {
        return !path.foreign()
                && undeclared()
                        .filter(each -> each.areReportedBelow(path.step()))
                        .isPresent();
    }

    private static Path endingAt(UndeclaredWrites.Route route) {
        List<Step> steps = route.steps();
        return new Path(route.step(), route.start(), Verdict.REJECTED, false, steps.subList(0, steps.size() - 1));
    }

    private Stream<Path> beginningAt(Step step) {
        Reach reach = step.reach();
        Optional<Path> own = paths.start(step).map(start -> new Path(step, start, reach.from(start), false));
        if (step.start().isPresent()
                || own.filter(path -> path.start() == Start.JOB).isPresent()) {
            return own.stream();
        }
        // The other module was checked before this one existed, so its paths are judged where they arrive.
        Stream<Path> foreign = Links.of(graph).to(step.member()).stream()
                .filter(link -> !contexts.isChecked(link.caller()))
                .flatMap(link -> contexts.at(link).stream())
                .filter(Context::foreign)
                .map(context -> new Path(
                        step,
                        context.start(),
                        (context.reason(reach.table()).isPresent() ? reach.covered() : reach).from(context.start()),
                        true))
                .sorted(Comparator.comparing(Path::start));
        return Stream.concat(own.stream(), foreign);
    }

    /** Reports a path unless its call has a finding already, and returns the allowance that covers it. */
    private Optional<Allowance> report(Path path, Set<Span> reported, FileFindings findings) {
        Step step = path.step();
        Member member = step.member();
        List<Allowance> allowances = findings.allowances(member);
        boolean allowed = allowances.stream()
                .anyMatch(each -> each.covers(step.reach().table().name()));
        // One annotation settles an unknown entry point, however many of its calls write.
        Span key = path.verdict() == Verdict.UNKNOWN
                ? member.method().span()
                : step.at().span();
        if (!allowed && !reported.add(key)) {
            return Optional.empty();
        } else if (!allowed) {
            reported.add(member.method().span());
        }
        List<Step> chain = Stream.concat(path.callers().stream(), paths.path(step).stream())
                .toList();
        Finding finding = finding(path, chain);
        Optional<Allowance> allowance = findings.add(allowances, finding);
        if (path.verdict() == Verdict.REJECTED) {
            Optional<WriteSite> own = ownWrite(step).flatMap(Write::site);
            WriteSite site = new WriteSite(
                    step.reach().table().name().toString(),
                    own.map(WriteSite::kind).orElse("CALL"),
                    member.in().file().path(),
                    own.map(WriteSite::start).orElse(finding.start()),
                    WriteSite.Status.VIOLATING,
                    finding.rule().id());
            findings.add(allowance.map(each -> site.allowed(each.reason())).orElse(site));
        }
        return allowance;
    }

    private Finding finding(Path path, List<Step> chain) {
        Step step = path.step();
        Optional<Write> own = ownWrite(step);
        Optional<Finding> ofStatement = own.flatMap(Write::ofStatement);
        if (ofStatement.isPresent() && path.start().hasClaim() && !path.foreign()) {
            // With a claim at hand, the statement can fence itself, and the engine's advice shows how.
            return ofStatement.get();
        }
        Rule rule = path.verdict() == Verdict.UNKNOWN ? Rule.UnknownEntryPoint : rule(step);
        String subject = own.map(Write::subject)
                .orElse(step.reach().open().isPresent() ? "This call may write" : "This call writes");
        Optional<Fault> fault = step.next() instanceof Step.Refused refused
                ? rules.fault(new Mention(step.member(), step.at()), refused.reach())
                : Optional.empty();
        String message = fault.map(
                        each -> OrmCheck.message(subject, step.reach().table(), each))
                .orElseGet(() -> messages.message(path, chain, subject));
        String fix = fault.map(Fault::fix).orElseGet(() -> messages.fix(path, chain));
        return ofStatement
                .map(each -> each.as(rule).withoutEdits().saying(message, fix))
                .orElseGet(() -> new Problem(
                                rule,
                                step.at().span(),
                                Optional.of(step.reach().table().name().toString()),
                                message,
                                Optional.of(fix))
                        .in(step.member().in().file()));
    }

    /** Lists a write if all of its paths are accepted. A rejected path is listed where it is reported. */
    private void list(Step step, FileFindings findings) {
        ownWrite(step).flatMap(Write::site).ifPresent(site -> {
            Set<Context> all = contexts.at(step.member(), step.at());
            Reach reach = step.reach();
            List<String> reasons = all.stream()
                    .flatMap(each -> each.reason(reach.table()).stream())
                    .sorted()
                    .toList();
            if (all.stream()
                    .allMatch(each -> each.isFenced()
                            ? reach.from(each.start()) == Verdict.ACCEPTED
                            : each.reason(reach.table()).isPresent()
                                    || (reach.isCovered() && !each.start().isBackground()))) {
                findings.addUnlessListed(
                        Contexts.areFenced(all)
                                ? site
                                : site.allowed(
                                        all.isEmpty()
                                                ? "No caller in this module"
                                                : NonJobWriters.NOTE
                                                        + reasons.stream()
                                                                .findFirst()
                                                                .orElse("inherited by a non-job writer")));
            }
        });
    }

    private EntryPoint entryPoint(Path path, boolean allowed) {
        Step step = path.step();
        EntryPoint.Status status = switch (path.verdict()) {
            case ACCEPTED ->
                path.start() == Start.JOB || path.start() == Start.ASSUMED
                        ? EntryPoint.Status.FENCED
                        : EntryPoint.Status.NOT_A_JOB;
            case UNKNOWN -> EntryPoint.Status.UNKNOWN;
            case REJECTED -> EntryPoint.Status.UNFENCED;
        };
        return new EntryPoint(
                step.reach().table().name().toString(),
                PathMessages.name(step.member()),
                PathMessages.kind(path.start()),
                allowed ? EntryPoint.Status.ALLOWED : status,
                step.member().in().file().path(),
                step.member().method().span().start());
    }

    private static Rule rule(Step step) {
        return ownWrite(step)
                .map(Write::rule)
                .orElse(step.reach().open().isPresent() ? Rule.UnverifiableWrite : Rule.UnfencedWrite);
    }

    private static Optional<Write> ownWrite(Step step) {
        return step.next() instanceof Step.Own own ? Optional.of(own.write()) : Optional.empty();
    }
}
