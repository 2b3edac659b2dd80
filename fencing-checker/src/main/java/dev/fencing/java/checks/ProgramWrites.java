package dev.fencing.java.checks;

import dev.fencing.finding.NamedWrite;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.StoredStatements;
import dev.fencing.java.jobs.paths.UnevaluatedWrites;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.Suppressions;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.FencedTable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the search for paths which writes each member executes. They come from its code, from mappers and repositories,
 * and from statements that are set up elsewhere.
 */
public final class ProgramWrites {
    private final ProgramContext program;
    private final UnevaluatedWrites declaredWrites;
    private final List<NamedWrite> named;
    private final Supplier<EvaluatedFiles> files;
    private @Nullable StoredStatements stored;

    /** Why the writes of a file could not be collected, by its path. */
    private final Map<String, Throwable> failures = new HashMap<>();

    /** {@code files} is supplied later, because it depends on checks that are created from this object. */
    public ProgramWrites(
            ProgramContext program,
            UnevaluatedWrites declaredWrites,
            List<NamedWrite> named,
            Supplier<EvaluatedFiles> files) {
        this.program = program;
        this.declaredWrites = declaredWrites;
        this.named = named;
        this.files = files;
    }

    public List<PathWrite> writesOf(Member member) {
        List<PathWrite> executed = executedIn(member).stream()
                .map(each -> isAssumedCopy(member, each) ? each.asProved() : each)
                .toList();
        List<PathWrite> wrapped = declaredWrites.ofWrapper(member, this::writtenIn);
        return wrapped.isEmpty()
                ? executed
                : Stream.concat(executed.stream(), wrapped.stream()).toList();
    }

    /** Returns the members that may write. */
    public Stream<Member> writing() {
        return Stream.concat(
                program.module().files().stream()
                        .filter(file -> !files.get().isSkipped(file))
                        .flatMap(this::writing),
                declaredWrites
                        .compiledCandidates()
                        .filter(each -> !writesOf(each).isEmpty()));
    }

    private Stream<Member> writing(SourceFile file) {
        List<Member> members = program.orm().graph().members(file);
        try {
            return members.stream().filter(each -> !writesOf(each).isEmpty()).toList().stream();
        } catch (RuntimeException | StackOverflowError e) {
            // Any of its members may write, so the callers of all of them are searched.
            return members.stream();
        }
    }

    /** Whether a member suppresses a rule, or has an allowance for a table. */
    public boolean allows(Member member, FencedTable table, Rule rule) {
        List<Annotation> annotations = program.orm().graph().annotations(member);
        return Suppressions.cover(annotations, rule)
                || AllowanceAnnotation.in(
                                annotations, member.in(), program.module(), program.declarations(), program.today())
                        .stream()
                        .anyMatch(each -> each.covers(table.name()));
    }

    /** Returns the statements that are set up in one place and run in another. */
    public StoredStatements stored() {
        if (stored == null) {
            Map<Member, List<PathWrite>> found = new LinkedHashMap<>();
            for (SourceFile file :
                    program.orm().hasTransactionFence() ? program.module().files() : List.<SourceFile>of()) {
                if (files.get().isSkipped(file)) {
                    continue;
                }
                try {
                    program.orm().graph().members(file).forEach(member -> found.put(member, foundIn(member)));
                } catch (RuntimeException | StackOverflowError e) {
                    // It must not cost the other files their check, so it is thrown when this one is checked.
                    failures.put(file.path(), e);
                }
            }
            stored = new StoredStatements(program.orm(), found, named, this::allows);
        }
        return stored;
    }

    /** Returns the result of {@link #stored}, unless no check has asked for it, or it has failed. */
    public Optional<StoredStatements> storedIfKnown() {
        return failures.isEmpty() ? Optional.ofNullable(stored) : Optional.empty();
    }

    /**
     * Throws if {@link #stored} has failed on a file. Even if a second attempt has succeeded, the file's statements
     * were not followed to the code that runs them.
     */
    void requireCollected(SourceFile file) {
        Throwable failure = failures.get(file.path());
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    private Stream<String> writtenIn(Member member) {
        return Stream.concat(
                executedIn(member).stream()
                        .map(each -> each.reach().table().name().toString()),
                files.get().listedIn(member).map(WriteSite::table));
    }

    private boolean isAssumedCopy(Member member, PathWrite write) {
        return !program.declarations().claims().isEmpty()
                && !write.reach().table().hasEpochColumn()
                && write.site()
                        .filter(site -> site.kind().equals("DIRTY CHECK"))
                        .isPresent()
                && program.claims().isAssumedCopy(member, write.at().span());
    }

    private List<PathWrite> executedIn(Member member) {
        return stored().in(member, foundIn(member));
    }

    private List<PathWrite> foundIn(Member member) {
        return declaredWrites.in(member, files.get().writesIn(member));
    }
}
