package dev.fencing.java.reporting.file;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the findings of a file, applies allowances and reports invalid or unused ones. */
public final class FileFindings {

    /** The rules whose findings are writes even where there is no SQL, with the kind that reports show. */
    private static final Map<Rule, String> WRITE_KINDS =
            Map.of(Rule.IndirectWrite, "CASCADE", Rule.MutableFencedEntity, "DIRTY CHECK", Rule.UnfencedWrite, "CALL");

    private final ProgramIndex module;
    private final SourceFile file;
    private final Declarations declarations;
    private final LocalDate today;
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final Map<String, WriteSite> sites = new LinkedHashMap<>();
    private final Set<String> statements = new HashSet<>();
    private final Set<AllowanceAnnotation> used = new HashSet<>();
    private final List<Finding> allowed = new ArrayList<>();

    /** The findings for which every statement so far is known to write other tables. */
    private final Set<String> ruledOut = new HashSet<>();

    public FileFindings(ProgramIndex module, SourceFile file, Declarations declarations, LocalDate today) {
        this.module = module;
        this.file = file;
        this.declarations = declarations;
        this.today = today;
    }

    /** Adds a write. It is a violation if any of its SQL strings is. */
    public void add(WriteSite site) {
        sites.merge(
                site.table() + "@" + site.start(),
                site,
                (one, other) -> one.status() == WriteSite.Status.VIOLATING ? one : other);
    }

    /** Lists the writes of a statement as allowed, which its SQL alone has shown to be fenced. */
    public void allowSites(TableName table, Span statement, AllowanceAnnotation allowance) {
        sites.replaceAll((key, site) -> site.status() == WriteSite.Status.FENCED
                        && Names.table(site.table()).matches(table)
                        && statement.contains(new Span(site.start(), site.start()))
                ? site.allowed(allowance.reason())
                : site);
    }

    /** Adds a write, unless it is listed as a violation or with an allowance. */
    public void addUnlessListed(WriteSite site) {
        sites.putIfAbsent(site.table() + "@" + site.start(), site);
    }

    /** Adds a problem. If it is a write, also lists the write, so that its allowance appears in reports. */
    public void add(EnclosingMember place, Problem problem) {
        Optional<AllowanceAnnotation> allowance = add(place, Set.of(), problem.in(file));
        String kind = WRITE_KINDS.get(problem.rule());
        if (kind != null && problem.table().isPresent()) {
            WriteSite site = new WriteSite(
                            problem.table().get(),
                            kind,
                            file.path(),
                            problem.at().start(),
                            WriteSite.Status.VIOLATING,
                            problem.rule().id())
                    .having(
                            problem.rule() == Rule.MutableFencedEntity
                                    ? WriteSite.Effect.GENERATED_UPDATE
                                    : WriteSite.Effect.OTHER);
            add(allowance.map(each -> site.allowed(each.reason())).orElse(site));
        }
    }

    /**
     * Adds a finding unless the member, or a constant in its SQL, has an allowance. Returns that allowance if it is
     * valid.
     */
    public Optional<AllowanceAnnotation> add(EnclosingMember place, Set<String> constants, Finding finding) {
        return add(allowances(place, constants), finding);
    }

    /** The same for a statement. If it is a wrapper that a helper executes, that helper may have the allowance. */
    public Optional<AllowanceAnnotation> add(
            EnclosingMember place, SqlUse use, Set<String> constants, Finding finding) {
        List<AllowanceAnnotation> here = allowances(place, constants);
        if (use.is(SqlUse.Trait.OF_HELPER) && use.at().contains(new Span(finding.start(), finding.end()))) {
            CallGraph.of(module)
                    .positions(file)
                    .methodAround(use.at())
                    .ifPresent(executor -> here.addAll(allowances(executor)));
        }
        return add(here, finding);
    }

    private List<AllowanceAnnotation> allowances(EnclosingMember place, Set<String> constants) {
        List<AllowanceAnnotation> here = new ArrayList<>(place.allowances());
        constants.forEach(name -> here.addAll(ofField(name)));
        return here;
    }

    /**
     * Adds a finding that is reported only if another statement has one at the same position. That one then keeps its
     * fingerprint, which covers all of its statements. An allowance for it still counts as used.
     */
    public void addRuledOut(EnclosingMember place, Set<String> constants, Finding finding) {
        String key = finding.rule() + "@" + finding.start();
        boolean isStanding = findings.containsKey(key) && !ruledOut.contains(key);
        add(place, constants, finding);
        if (!isStanding && findings.containsKey(key)) {
            ruledOut.add(key);
        }
    }

    /** Adds a finding, unless it has an allowance, for a member that need not have been evaluated. */
    public Optional<AllowanceAnnotation> add(
            Member member, Rule rule, Span at, TableName table, String message, String fix) {
        return add(
                allowances(member),
                new Problem(rule, at, Optional.of(table.toString()), message, Optional.of(fix)).in(file));
    }

    /** The same for the part of a rule that is an error, although the rule has warnings too. */
    public void addSevere(Member member, Rule rule, Span at, TableName table, String message, String fix) {
        Problem problem = new Problem(rule, at, Optional.of(table.toString()), message, Optional.of(fix));
        add(allowances(member), problem.severe().in(file));
    }

    public Optional<AllowanceAnnotation> add(List<AllowanceAnnotation> here, Finding finding) {
        for (AllowanceAnnotation allowance : here) {
            if (finding.table().map(Names::table).filter(allowance::covers).isPresent()) {
                used.add(allowance);
                allowed.add(finding);
                return Optional.of(allowance).filter(each -> each.problem().isEmpty());
            }
        }
        put(finding);
        return Optional.empty();
    }

    public List<AllowanceAnnotation> allowances(Member member) {
        return allowances(CallGraph.of(module).annotations(member), member.in());
    }

    public List<AllowanceAnnotation> allowances(List<Annotation> annotations, Known in) {
        return AllowanceAnnotation.in(annotations, in, module, declarations, today);
    }

    /** Notes that a member was not checked to its end: no write in it is fenced, and its allowances may be needed. */
    public void withdrawProofs(Span member, List<AllowanceAnnotation> allowances) {
        sites.values()
                .removeIf(site -> site.status() == WriteSite.Status.FENCED
                        && member.contains(new Span(site.start(), site.start())));
        used.addAll(allowances);
    }

    /** Removes a finding that a more precise one replaces. */
    public void withdraw(Rule rule, Span at) {
        findings.remove(rule + "@" + at.start());
    }

    /** Returns the findings so far, including those that have an allowance. */
    public Stream<Finding> withAllowed() {
        return Stream.concat(
                findings.entrySet().stream()
                        .filter(each -> !ruledOut.contains(each.getKey()))
                        .map(Map.Entry::getValue),
                allowed.stream());
    }

    /** Returns the writes that are listed so far. */
    public List<WriteSite> sites() {
        return List.copyOf(sites.values());
    }

    /** The allowances at the declaration of a constant. */
    public List<AllowanceAnnotation> ofField(String qualified) {

        return module.field(Names.parent(qualified), Names.simple(qualified))
                .map(field -> allowances(field.field().annotations(), field.in()))
                .orElse(List.of());
    }

    /** Returns the findings, including those about allowances. */
    public CheckResult result(List<AllowanceAnnotation> allowances) {
        for (AllowanceAnnotation allowance : allowances) {
            if (allowance.problem().isPresent()) {
                put(new Problem(
                                Rule.InvalidAllowance,
                                allowance.at(),
                                Optional.empty(),
                                allowance.problem().get(),
                                Optional.empty())
                        .in(file));
            } else if (!used.contains(allowance)) {
                put(new Problem(
                                Rule.UnusedAllowance,
                                allowance.at(),
                                "Unused allowance: this code has no unfenced write to the listed tables.",
                                "Remove it.")
                        .in(file));
            }
        }
        findings.keySet().removeAll(ruledOut);
        List<Finding> all = new ArrayList<>(findings.values());
        all.removeIf(this::isRedundant);
        all.sort(Comparator.comparingInt(Finding::start));
        return new CheckResult(all, List.copyOf(sites.values()));
    }

    /** A possible write adds nothing to a definite one at the same position. */
    private boolean isRedundant(Finding finding) {
        return finding.rule() == Rule.UnverifiableWrite
                && findings.containsKey(Rule.UnfencedWrite + "@" + finding.start());
    }

    /** Adds a finding that no allowance covers. */
    public void put(Finding finding) {
        String key = finding.rule() + "@" + finding.start();
        ruledOut.remove(key);
        // One finding represents every SQL string that is possible here, each counted once.
        if (statements.add(key + finding.identity().statement())) {
            findings.merge(key, finding, Finding::alsoCovering);
        }
        // A warning must not hide an error at the same position.
        if (finding.faultKind() == FaultKind.SEVERE) {
            findings.computeIfPresent(key, (any, first) -> first.ofKind(FaultKind.SEVERE));
        }
        // Several methods may run the constant at this position, each for its own callers.
        finding.evidence()
                .paths()
                .ifPresent(more -> findings.computeIfPresent(
                        key,
                        (any, first) -> first.evidence()
                                .paths()
                                .map(own -> first.along(own.and(more)))
                                .orElse(first)));
    }
}
