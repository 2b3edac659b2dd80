package dev.fencing.java.checks;

import dev.fencing.finding.Finding;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.checks.FileChecker.LocalResult;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.StoredStatements;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs {@link FileChecker} on demand, and keeps its results. A file is evaluated when it is checked or when a path
 * leads into it, whichever comes first.
 */
public final class EvaluatedFiles {
    private final ProgramContext program;
    private final SqlRules checker;
    private final FileChecker fileChecker;
    private final BooleanSupplier needsEveryFile;

    /** The results of the files that were evaluated before their own check. */
    private final IdentityHashMap<SourceFile, LocalResult> pending = new IdentityHashMap<>();

    private final IdentityHashMap<SourceFile, FileWrites> writes = new IdentityHashMap<>();

    /** The writes of each file that do not depend on their paths. */
    private final Map<String, List<WriteSite>> listed = new HashMap<>();

    /** The evaluated files that have a statement on a claim table, or SQL that may be one. */
    private final Set<String> inProtocols = new HashSet<>();

    /** The evaluated files that have a write or a finding. */
    private final Set<String> withResults = new HashSet<>();

    private Set<String> skipped = Set.of();
    private Consumer<String> progress = activity -> {};

    /** {@code needsEveryFile} tells whether a later check also looks at the files that cannot write. */
    public EvaluatedFiles(
            ProgramContext program, SqlRules checker, FileChecker fileChecker, BooleanSupplier needsEveryFile) {
        this.program = program;
        this.checker = checker;
        this.fileChecker = fileChecker;
        this.needsEveryFile = needsEveryFile;
    }

    /** Treats the files outside a focus as if they had no writes. Call it before any file is evaluated. */
    public void limitTo(RecheckScope focus) {
        try {
            skipped = focus.skippedFiles(program.orm().graph(), program.claims());
        } catch (RuntimeException | StackOverflowError e) {
            // No file is skipped, and it is thrown again when the file at fault is checked.
        }
    }

    /** Returns what the evaluations so far tell a further check of some members. */
    public RecheckScope focusOn(List<Member> members, StoredStatements stored) {
        Set<String> selfContained = new HashSet<>(listed.keySet());
        selfContained.removeAll(inProtocols);
        selfContained.removeAll(stored.storingFiles());
        Set<String> quiet = new HashSet<>(selfContained);
        quiet.removeAll(withResults);
        return new RecheckScope(members, selfContained, quiet);
    }

    /** The check of one file can evaluate all others, so only this class knows what takes the time. */
    public void reportTo(Consumer<String> listener) {
        progress = listener;
    }

    boolean isSkipped(SourceFile file) {
        return skipped.contains(file.path());
    }

    /** Hands over the result of a file, unless no check needs it. The caller adds findings to it, so it is not kept. */
    public Optional<LocalResult> take(SourceFile file) {
        if (isSkipped(file)) {
            return Optional.empty();
        }
        return Optional.ofNullable(pending.remove(file))
                .or(() -> selected(file).map(members -> evaluate(file, members)));
    }

    /** Evaluates a file again, including the members that cannot write. */
    public LocalResult evaluateEveryMember(SourceFile file) {
        return evaluate(file, member -> true);
    }

    /** javac asks for one file at a time, but a statement of a claim table is judged with those of all files. */
    public void collectProtocols() {
        ProtocolCollector protocols = program.protocols();
        Map<String, String> texts = new HashMap<>();
        program.module().files().forEach(file -> texts.put(file.path(), file.text()));
        protocols.locateBy((path, offset) -> 1
                + (int) texts.getOrDefault(path, "")
                        .chars()
                        .limit(offset)
                        .filter(c -> c == '\n')
                        .count());
        for (SourceFile file : program.module().files()) {
            if (isSkipped(file)) {
                continue;
            }
            try {
                selected(file).ifPresent(members -> pending.put(file, evaluate(file, members)));
            } catch (RuntimeException | StackOverflowError e) {
                // It is thrown again when this file is checked.
                protocols.addUnread(Optional.empty(), file.path());
            }
        }
        if (protocols.settle()) {
            pending.clear();
            writes.clear();
        }
    }

    /** Returns the writes of a member that are judged by their paths. Its file is evaluated if necessary. */
    List<PathWrite> writesIn(Member member) {
        SourceFile file = member.in().file();
        if (!member.isCompiled() && !writes.containsKey(file) && !isSkipped(file)) {
            pending.put(file, evaluate(file, selected(file).orElse(any -> false)));
        }
        return Optional.ofNullable(writes.get(file))
                .map(each -> each.in(member))
                .orElse(List.of());
    }

    /** Returns the writes of an evaluated member that do not depend on their paths. */
    Stream<WriteSite> listedIn(Member member) {
        return listed.getOrDefault(member.in().file().path(), List.of()).stream()
                .filter(site -> member.method().span().contains(new Span(site.start(), site.start())));
    }

    /** Returns the code at which a finding of an evaluated file starts. */
    Optional<Mention> codeAt(Finding finding, SourceFile file) {
        return Optional.ofNullable(writes.get(file))
                .flatMap(each -> each.at(new Span(finding.start(), finding.start())));
    }

    /** Entity changes and the paths to other files' writes are found without evaluating any member. */
    private Optional<Predicate<Span>> selected(SourceFile file) {
        // No SQL shows that these methods present an epoch.
        if (!program.declarations().claims().isEmpty()
                && program.orm().graph().members(file).stream().anyMatch(program.claims()::reachesCheckInJava)) {
            return Optional.of(member -> true);
        }
        boolean isNeeded = needsEveryFile.getAsBoolean() || fileChecker.isNeeded(file);
        return program.demand()
                .in(file)
                .or(() -> isNeeded || fileChecker.mayHaveUnexplainedCall(file)
                        ? Optional.of(member -> false)
                        : Optional.empty());
    }

    private LocalResult evaluate(SourceFile file, Predicate<Span> members) {
        progress.accept("finding the writes in " + file.path());
        return checker.acrossStatements(sql -> {
            int before = program.protocols().contributions();
            LocalResult result = fileChecker.check(file, members, sql);
            if (!program.declarations().claims().isEmpty()
                    && (program.protocols().contributions() != before
                            || program.claims().mayNameClaimTable(file))) {
                inProtocols.add(file.path());
            }
            if (!result.isEmpty()) {
                withResults.add(file.path());
            }
            writes.put(file, result.writes());
            listed.put(file.path(), result.findings().sites());
            progress.accept("following the calls that lead to writes");
            return result;
        });
    }
}
