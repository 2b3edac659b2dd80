package dev.fencing.input.java;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;
import com.github.javaparser.Problem;
import com.github.javaparser.TokenRange;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.stmt.BlockStmt;
import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parses source files at the language level of their release, and where that is not known, at any that accepts them.
 *
 * <p>It runs on a thread with a stack of its own size, because the parser recurses as deeply as the source nests; what
 * nests more deeply than that is a file that cannot be parsed.
 */
final class SourceParser {

    static final String TOO_NESTED = String.format(
            Locale.ROOT,
            "its nested callbacks exceed the limit of %,d characters that the parser may read again",
            ParserWork.MAX_REPEATED_CHARACTERS);

    private static final long STACK_BYTES = 256L * 1024 * 1024;

    /** Modules that are built in parallel share these threads. Each holds the parser's tree of one file. */
    private static final Executor THREADS =
            threads(Math.min(4, Runtime.getRuntime().availableProcessors()));

    /** What became of a file. */
    sealed interface Parsed {

        record Read(SourceFile file) implements Parsed {}

        /**
         * It cannot be parsed.
         *
         * @param offset where the parser gave up
         * @param why what stands in the way, as the end of "cannot be parsed: …"
         */
        record Unreadable(int offset, String why, String fix) implements Parsed {

            Unreadable(int offset, String why) {
                this(offset, why, "Correct the syntax, or set maven.compiler.release to the file's Java version.");
            }
        }
    }

    /** What all releases since accept, but for words that became keywords. */
    private static final LanguageLevel OLDEST = LanguageLevel.JAVA_8;

    private final List<LanguageLevel> levels;

    /** The files that were parsed whole because a deferred body was rejected. */
    private final Map<JavaFile, Parsed> reparsed = new HashMap<>();

    /** The results of the last {@link #parseOnDemand}. The next program often has most of the same files. */
    private final Map<JavaFile, Parsed> last = new HashMap<>();

    /** @param release the Java version that the sources are written in, 17 for one, if it is known */
    SourceParser(OptionalInt release) {
        Set<LanguageLevel> tried = new LinkedHashSet<>();
        release.ifPresent(known -> level(known).ifPresent(tried::add));
        tried.add(newest());
        tried.add(OLDEST);
        this.levels = List.copyOf(tried);
    }

    private static Optional<LanguageLevel> level(int release) {
        return Stream.of(LanguageLevel.values())
                .filter(each -> each.name().equals("JAVA_" + release))
                .findFirst();
    }

    private static LanguageLevel newest() {
        return IntStream.rangeClosed(17, LanguageLevel.values().length)
                .mapToObj(SourceParser::level)
                .flatMap(Optional::stream)
                .reduce(LanguageLevel.JAVA_17, (older, newer) -> newer);
    }

    Parsed parse(JavaFile file) {
        return parseAll(List.of(file)).get(0);
    }

    /** Parses files in parallel, and returns the results in the order of the files. */
    List<Parsed> parseAll(List<JavaFile> files) {
        return parseAll(files, false);
    }

    /** The same, but parses most method bodies on first access. Ask for {@link #lateFailure} after using them. */
    List<Parsed> parseOnDemand(List<JavaFile> files) {
        last.keySet().retainAll(new HashSet<>(files));
        List<JavaFile> missing =
                files.stream().filter(file -> !last.containsKey(file)).toList();
        List<Parsed> parsed = parseAll(missing, true);
        for (int i = 0; i < missing.size(); i++) {
            last.put(missing.get(i), parsed.get(i));
        }
        return files.stream()
                .map(file -> Objects.requireNonNull(last.get(file)))
                .toList();
    }

    /** Returns the syntax error of a file, if one was found in a deferred body. */
    Optional<Parsed.Unreadable> lateFailure(JavaFile file) {
        return reparsed.get(file) instanceof Parsed.Unreadable failure ? Optional.of(failure) : Optional.empty();
    }

    private List<Parsed> parseAll(List<JavaFile> files, boolean defer) {
        // Unlike a CompletableFuture, a FutureTask needs no memory to record its failure.
        List<FutureTask<Parsed>> tasks = files.stream()
                .map(file -> new FutureTask<>(() -> parsed(file, defer)))
                .toList();
        try {
            tasks.forEach(THREADS::execute);
            List<Parsed> results = new ArrayList<>();
            for (FutureTask<Parsed> task : tasks) {
                results.add(task.get());
            }
            return results;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof OutOfMemoryError exhausted) {
                throw exhausted;
            }
            throw new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The check was interrupted.", interrupted);
        } finally {
            for (FutureTask<Parsed> task : tasks) {
                task.cancel(false);
            }
        }
    }

    /** The threads end when they are idle, so they keep neither the JVM nor the plugin's class loader alive. */
    private static Executor threads(int count) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count,
                count,
                100,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                task -> new Thread(null, task, "fencing-java", STACK_BYTES));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Read at the first level that accepts it; if none does, what the first said. */
    private Parsed parsed(JavaFile file, boolean defer) {
        try {
            Optional<SourceFile> first = parseCompact(file, defer);
            if (first.isPresent()) {
                return new Parsed.Read(first.get());
            }
            if (ParserWork.isTooMuch(CompactSource.of(file.text()))) {
                return new Parsed.Unreadable(
                        0, TOO_NESTED, "Move the inner lambdas or anonymous classes into methods of their own.");
            }
            Optional<Parsed> refused = Optional.empty();
            for (LanguageLevel level : levels) {
                ParseResult<CompilationUnit> result = withLocalEnums(new JavaParser(configuration(level)), file.text());
                if (result.isSuccessful() && result.getResult().isPresent()) {
                    return new Parsed.Read(DeclarationNodes.sourceFile(
                            result.getResult().get(), file.path(), CompactSource.unchanged(file.text()), body -> body));
                }
                refused = refused.or(() -> Optional.of(
                        unreadable(file, result.getProblems().stream().findFirst())));
            }
            return refused.orElseThrow();
        } catch (StackOverflowError e) {
            return new Parsed.Unreadable(0, "it nests too deeply");
        } catch (OutOfMemoryError exhausted) {
            // The file is not at fault, and a finding could be accepted in a baseline.
            throw exhausted;
        } catch (RuntimeException | Error e) {
            return new Parsed.Unreadable(0, "the parser failed with " + e);
        }
    }

    private Optional<SourceFile> parseCompact(JavaFile file, boolean defer) {
        CompactSource compact = CompactSource.of(file.text());
        List<Span> bodies = defer ? MethodBodies.in(compact.text()) : List.of();
        CompactSource outline = compact.without(bodies);
        if (ParserWork.isTooMuch(outline)) {
            return Optional.empty();
        }
        ParseResult<CompilationUnit> result = new JavaParser(configuration(levels.get(0))).parse(outline.text());
        if (!result.isSuccessful()) {
            return Optional.empty();
        }
        Map<Integer, String> removed = new HashMap<>();
        for (Span body : bodies) {
            removed.put(compact.originalOffset(body.start()), compact.text().substring(body.start(), body.end()));
        }
        SourceFile tree = DeclarationNodes.sourceFile(result.getResult().orElseThrow(), file.path(), outline, block -> {
            Span span = block.span();
            String text = removed.remove(span.start());
            return text == null
                    ? block
                    : new Statement.Block(span, new DeferredStatements(text, () -> parseBody(file, span)));
        });
        // Anything left was not a method body: the body of an enum constant, for example.
        return removed.isEmpty() ? Optional.of(tree) : parseCompact(file, false);
    }

    private List<Statement> parseBody(JavaFile file, Span span) {
        try {
            CompactSource body = CompactSource.ofBlock(file.text(), span);
            if (ParserWork.isTooMuch(body)) {
                return fromWholeFile(file, span);
            }
            ParseResult<BlockStmt> result = new JavaParser(configuration(levels.get(0))).parseBlock(body.text());
            return result.isSuccessful()
                    ? DeclarationNodes.block(result.getResult().orElseThrow(), body)
                            .statements()
                    : fromWholeFile(file, span);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            return fromWholeFile(file, span);
        }
    }

    /** Tries the other language levels and the larger stack. A body that still fails is unknown code to its callers. */
    private List<Statement> fromWholeFile(JavaFile file, Span span) {
        if (reparsed.computeIfAbsent(file, this::parse) instanceof Parsed.Read whole) {
            return whole.file().types().stream()
                    .flatMap(type -> Trees.find(type, Statement.Block.class))
                    .filter(block -> block.span().equals(span))
                    .findFirst()
                    .orElseThrow()
                    .statements();
        }
        return List.of(new Statement.Return(span, Optional.of(new Expression.TooDeep(span))));
    }

    private static ParseResult<CompilationUnit> withLocalEnums(JavaParser parser, String text) {
        ParseResult<CompilationUnit> whole = parser.parse(text);
        if (whole.isSuccessful() || !text.contains("enum")) {
            return whole;
        }
        LocalEnums parts = LocalEnums.split(text);
        ParseResult<CompilationUnit> rest = parser.parse(parts.rest());
        ParseResult<CompilationUnit> enums = parser.parse(parts.enums());
        if (!rest.isSuccessful() || !enums.isSuccessful()) {
            return whole;
        }
        List.copyOf(enums.getResult().orElseThrow().getTypes())
                .forEach(rest.getResult().orElseThrow()::addType);
        return rest;
    }

    private static ParserConfiguration configuration(LanguageLevel level) {
        ParserConfiguration configuration = new ParserConfiguration()
                .setLanguageLevel(level)
                .setAttributeComments(false)
                .setLexicalPreservationEnabled(false);
        // The validators take longer than parsing, and rejecting invalid code is the compiler's job.
        configuration.getProcessors().clear();
        return configuration;
    }

    private static Parsed unreadable(JavaFile file, Optional<Problem> problem) {
        Offsets offsets = new Offsets(CompactSource.unchanged(file.text()));
        int offset = problem.flatMap(Problem::getLocation)
                .flatMap(TokenRange::toRange)
                .map(range -> offsets.offset(range.begin))
                .orElse(0);
        String why = problem.map(Problem::getMessage).orElse("no reason given");
        String line = why.lines().findFirst().orElse(why);
        return new Parsed.Unreadable(offset, line.isEmpty() ? why : first(line));
    }

    private static String first(String line) {
        String lower = line.substring(0, 1).toLowerCase(Locale.ROOT) + line.substring(1);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
