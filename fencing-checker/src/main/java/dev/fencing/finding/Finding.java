package dev.fencing.finding;

import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A violation of a rule, with its suggested fix. Findings that a user cannot tell apart are equal, whatever their
 * evidence and their identity in a baseline.
 */
public record Finding(
        Rule rule, FileRange range, Fault fault, Repair repair, Evidence evidence, BaselineIdentity identity) {

    /** Returns a finding as a check first makes it. The later stages add their parts to copies. */
    public static Finding of(Rule rule, FileRange range, Optional<String> table, String message, Fix fix) {
        return new Finding(
                rule,
                range,
                new Fault(table, message, FaultKind.OTHER),
                new Repair(fix, FixKind.OTHER, List.of()),
                Evidence.NONE,
                BaselineIdentity.NONE);
    }

    public String path() {
        return range.path();
    }

    public int start() {
        return range.start();
    }

    public int end() {
        return range.end();
    }

    public Optional<String> table() {
        return fault.table();
    }

    public String message() {
        return fault.message();
    }

    public FaultKind faultKind() {
        return fault.kind();
    }

    public Fix fix() {
        return repair.fix();
    }

    public FixKind fixKind() {
        return repair.kind();
    }

    public List<Edit> edits() {
        return repair.edits();
    }

    /** Returns the text of the fix; empty if the user must choose from the rule's page. */
    public Optional<String> remedy() {
        return Optional.of(fix().text()).filter(text -> !text.isEmpty());
    }

    /** Returns the severity that it has unless its rule is given another. */
    public Severity defaultSeverity() {
        return rule.hasWarnings() && faultKind() != FaultKind.SEVERE ? Severity.WARNING : rule.defaultSeverity();
    }

    /** Returns a copy with another rule. */
    public Finding as(Rule other) {
        return new Finding(other, range, fault, repair, evidence, identity);
    }

    /** Returns a copy with another range in the same file. */
    public Finding at(int newStart, int newEnd) {
        return new Finding(rule, new FileRange(path(), newStart, newEnd), fault, repair, evidence, identity);
    }

    /** Returns a copy for another table. The message and the fix are unchanged. */
    public Finding withTable(String declared) {
        return with(new Fault(Optional.of(declared), message(), faultKind()));
    }

    public Finding ofKind(FaultKind kind) {
        return with(new Fault(table(), message(), kind));
    }

    /** Returns a copy with one more sentence in its message. */
    public Finding adding(String sentence) {
        return with(new Fault(table(), message() + " " + sentence, faultKind()));
    }

    /** Returns a copy with another message and fix, and no edits. */
    public Finding saying(String newMessage, String advice) {
        return saying(newMessage, Fix.of(advice));
    }

    /** The same for a fix with several parts, or with none. */
    public Finding saying(String newMessage, Fix other) {
        return with(new Fault(table(), newMessage, faultKind())).withFix(FixKind.OTHER, other);
    }

    /** Returns a copy with another fix, and no edits. */
    public Finding withFix(FixKind kind, Fix other) {
        return with(new Repair(other, kind, List.of()));
    }

    /** Returns a copy whose fix has another text, and the same edits and kind. */
    public Finding advising(String advice) {
        return advising(Fix.of(advice));
    }

    /** The same for a fix with several parts, or with a subject. */
    public Finding advising(Fix other) {
        return with(new Repair(other, fixKind(), edits()));
    }

    public Finding fixedBy(FixKind kind) {
        return with(new Repair(fix(), kind, edits()));
    }

    /** Returns a copy whose fix is only shown, and cannot be applied automatically. */
    public Finding withoutEdits() {
        return withFix(fixKind(), fix());
    }

    /** Returns a copy with the call paths that it is about. */
    public Finding along(CallPaths paths) {
        return with(evidence.withPaths(paths));
    }

    public Finding through(Optional<Indirection> indirection) {
        return with(evidence.withIndirection(indirection));
    }

    /** Returns a copy with another place that its message names. */
    public Finding relatedTo(Optional<Interleaving.Step> place) {
        return with(evidence.withRelated(place));
    }

    /** Returns a copy with its links to other findings. */
    public Finding depending(Causality links) {
        return with(evidence.withCausality(links));
    }

    /** Returns a copy that a baseline recognises by this statement. */
    public Finding about(StatementDigest statement) {
        return with(identity.withStatement(Optional.of(statement)));
    }

    /** Returns a copy that a baseline recognises by its code alone. */
    public Finding withoutStatement() {
        return with(identity.withStatement(Optional.empty()));
    }

    /** Returns a copy with a summary of its code. */
    public Finding in(CodeSummary code) {
        return with(identity.withCode(code));
    }

    /** Returns a copy that a baseline's entries for these reports accept too. */
    public Finding replacing(Optional<EarlierReports> reports) {
        return with(identity.withEarlier(reports));
    }

    /** Returns a copy that stands for another finding too, also in a baseline. */
    public Finding alsoCovering(Finding other) {
        return with(identity.and(other.identity))
                .through(Indirection.ofAll(Stream.of(evidence.indirection(), other.evidence.indirection())));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Finding that
                && rule == that.rule
                && range.equals(that.range)
                && table().equals(that.table())
                && message().equals(that.message())
                && remedy().equals(that.remedy())
                && edits().equals(that.edits());
    }

    @Override
    public int hashCode() {
        return Objects.hash(rule, range, message());
    }

    private Finding with(Fault other) {
        return new Finding(rule, range, other, repair, evidence, identity);
    }

    private Finding with(Repair other) {
        return new Finding(rule, range, fault, other, evidence, identity);
    }

    private Finding with(Evidence other) {
        return new Finding(rule, range, fault, repair, other, identity);
    }

    private Finding with(BaselineIdentity other) {
        return new Finding(rule, range, fault, repair, evidence, other);
    }
}
