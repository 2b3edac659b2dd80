package dev.fencing.input.file;

import dev.fencing.input.format.TextFile;
import dev.fencing.input.format.XmlEntities;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import dev.fencing.sql.xml.XmlComments;
import dev.fencing.sql.xml.XmlFile;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sqlrules.check.UnreadPart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Loads files, and records what happened to each file or part of one: it was analysed, excluded (skipped on purpose) or
 * unread (it could not be analysed).
 */
public final class InputLedger {

    /** Why a file is skipped. One that {@code wasRead} is known to have no write. */
    public record Exclusion(String reason, boolean wasRead) {}

    private final Path root;
    private final Charset encoding;
    private final Project project;
    private final Map<String, TextFile> analysed = new TreeMap<>();
    private final Map<String, TextFile> loaded = new HashMap<>();
    private final Set<String> settings = new HashSet<>();
    private final Map<String, Exclusion> excluded = new TreeMap<>();
    private final Map<String, UnreadPart> unread = new LinkedHashMap<>();

    /**
     * Creates an empty ledger.
     *
     * @param root the folder that reported paths are relative to
     * @param encoding the encoding of files that declare none
     */
    public InputLedger(Path root, Charset encoding, Project project) {
        this.root = root.toAbsolutePath().normalize();
        this.encoding = encoding;
        this.project = project;
    }

    /**
     * Returns a new, empty ledger with the same settings, for reading files that must not appear in this check's
     * report.
     */
    public InputLedger separate() {
        return new InputLedger(root, encoding, project);
    }

    public Path root() {
        return root;
    }

    public Project project() {
        return project;
    }

    /** Returns the path under which reports show a file, relative to the root folder. */
    public String path(Path file) {
        return ReportPath.of(root, file);
    }

    /** Loads a file, or returns it from the cache. If it cannot be loaded, records it as unread and returns empty. */
    public Optional<TextFile> load(Path file) {
        return Optional.ofNullable(loaded.get(path(file))).or(() -> decode(file, encoding));
    }

    /** Like {@link #load(Path)}, but in the encoding that the file's own tool reads. */
    public Optional<TextFile> load(Path file, Charset charset) {
        return Optional.ofNullable(loaded.get(path(file)))
                .filter(known -> known.encoding().equals(charset))
                .or(() -> decode(file, charset));
    }

    /** The same for the encoding that a setting names, if there is one. */
    public Optional<TextFile> load(Path file, Optional<String> declared) {
        if (declared.isEmpty()) {
            return load(file);
        }
        try {
            return load(file, Charset.forName(declared.get()));
        } catch (IllegalArgumentException unknown) {
            inaccessible(file, "its configured encoding is unknown");
            return Optional.empty();
        }
    }

    private Optional<TextFile> decode(Path file, Charset charset) {
        try {
            TextFile text = TextFile.read(file.toAbsolutePath().normalize(), path(file), charset);
            loaded.put(text.path(), text);
            return Optional.of(text);
        } catch (IOException e) {
            inaccessible(file, FileTree.reason(e));
            return Optional.empty();
        }
    }

    /**
     * Records a file as analysed. If the caller cannot analyse part of the file, it must also report that part with
     * {@link #unread}.
     */
    public void analysed(TextFile file) {
        analysed.put(file.path(), file);
        loaded.put(file.path(), file);
    }

    /** The same for a file of settings. It may hold secrets, so reports quote none of its lines. */
    public void analysedSettings(TextFile file) {
        analysed(file);
        settings.add(file.path());
    }

    /** Records a file of settings that only its application reads. */
    public void mayHoldSecrets(Path file) {
        settings.add(path(file));
    }

    public Set<String> settingsFiles() {
        return Collections.unmodifiableSet(settings);
    }

    public boolean isAnalysed(String path) {
        return analysed.containsKey(path);
    }

    /** Records that a file, or a named part of one, is skipped on purpose. */
    public void exclude(String name, String reason) {
        excluded.put(name, new Exclusion(reason, false));
    }

    /** Records that a file is skipped, because it has no keyword such as {@code UPDATE} or {@code DELETE}. */
    public void excludeWithoutWrite(String name) {
        excluded.put(name, new Exclusion("contains no write verb", true));
    }

    /** Drops a file's text from the cache to save memory. An analysed file is kept, because findings may quote it. */
    public void release(TextFile file) {
        if (!isAnalysed(file.path())) {
            loaded.remove(file.path());
        }
    }

    /**
     * Records a part of a file that could not be analysed. Only one part is kept for each start position: the one whose
     * {@link UnreadPart.Kind} comes last in that enum.
     */
    public void unread(UnreadPart part) {
        unread.merge(
                part.start() + " " + part.path(),
                part,
                (first, second) -> second.kind().compareTo(first.kind()) > 0 ? second : first);
    }

    /** Records that a Liquibase changelog or XML mapper cannot be analysed because of a syntax error. */
    public void corrupt(TextFile file, SyntaxException error) {
        unread(Region.of(file, error.offset(), error.offset())
                .unread(
                        UnreadPart.Kind.CORRUPT,
                        "This file cannot be parsed: " + error.getMessage(),
                        "Correct the syntax."));
    }

    /**
     * Records that a syntax error prevented the analysis of a file from the offset {@code from} to its end. It is used
     * for files that may or may not hold SQL, such as general YAML or XML files. Those may hold secrets too, which the
     * parser's message could quote.
     */
    public void unparsed(TextFile file, int from, SyntaxException error) {
        analysedSettings(file);
        unread(Region.of(file, Math.min(from, file.text().length()), file.text().length())
                .unread(
                        UnreadPart.Kind.UNKNOWN,
                        "This file cannot be parsed at line " + file.line(error.offset()) + ".",
                        "Correct the syntax."));
    }

    /** Records a file or folder that cannot be opened. */
    public void inaccessible(Path file, String why) {
        unopened(
                file,
                UnreadPart.Kind.CORRUPT,
                "This file cannot be read: " + why + ".",
                "Make it readable, or move it out of the scanned folders.");
    }

    /**
     * Records a file as not analysed, without loading its text. Its size and a checksum of its first megabyte are used
     * as its content, so that a baseline entry for the file stops matching when either changes.
     */
    public void unopened(Path file, UnreadPart.Kind kind, String reason, String remedy) {
        String content;
        try (InputStream bytes = Files.newInputStream(file)) {
            content = Files.size(file) + " " + Arrays.hashCode(bytes.readNBytes(1 << 20));
        } catch (IOException e) {
            content = "";
        }
        unread(new UnreadPart(kind, path(file), 0, 0, content, SqlText.of(""), reason, remedy));
    }

    /** Parses an XML changelog or mapper. Syntax errors and entities that cannot be expanded are recorded as unread. */
    public Optional<XmlNode.Element> xml(TextFile file) {
        return xml(file, XmlEntities.expand(file.text()));
    }

    /**
     * Like {@link #xml(TextFile)}, but parses {@code text}, in which the caller has already expanded the file's XML
     * entities.
     */
    public Optional<XmlNode.Element> xml(TextFile file, SqlText text) {
        try {
            XmlNode.Element element = XmlFile.read(text);
            for (SqlText entity : XmlEntities.unresolved(text)) {
                unread(new Region(
                                file,
                                entity.sourceOffset(0),
                                entity.sourceOffset(entity.length()),
                                XmlComments.ofFile(element.children()))
                        .unread(
                                UnreadPart.Kind.EXECUTED,
                                "The entity " + entity.text()
                                        + " was not expanded: it is external, undeclared, too large or in a mapper.",
                                "Write its text in place, or use an include."));
            }
            return Optional.of(element);
        } catch (SyntaxException e) {
            corrupt(file, e);
            return Optional.empty();
        }
    }

    public List<TextFile> analysedFiles() {
        return List.copyOf(analysed.values());
    }

    public List<UnreadPart> unreadParts() {
        return List.copyOf(unread.values());
    }

    /**
     * Maps each file or part that was skipped on purpose to the reason. A file that one reader skipped is not listed if
     * another reader analysed it or recorded it as unread.
     */
    public Map<String, Exclusion> exclusions() {
        Map<String, Exclusion> remaining = new TreeMap<>(excluded);
        remaining.keySet().removeAll(analysed.keySet());
        unread.values().forEach(part -> remaining.remove(part.path()));
        return remaining;
    }

    /** Returns the text of each loaded file by its path. */
    public Map<String, String> texts() {
        return loaded.values().stream().collect(Collectors.toMap(TextFile::path, TextFile::text));
    }
}
