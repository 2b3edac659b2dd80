package dev.fencing.input.mybatis;

import dev.fencing.finding.Notation;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.mybatis.MapperSql;
import dev.fencing.sql.mybatis.MapperTexts;
import dev.fencing.sql.mybatis.SqlMaps;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.xml.XmlComments;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sql.xml.XmlNode.Element;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the statements of MyBatis and iBATIS mapper files. The files are read together, because an {@code <include>}
 * may refer to an {@code <sql>} fragment in another file.
 */
public final class MapperFiles {

    private static final Set<String> STATEMENTS =
            Set.of("select", "insert", "update", "delete", "statement", "procedure");

    private final InputLedger ledger;
    private final DialectChoice dialects;
    private final Map<String, List<Fragment>> fragments = new HashMap<>();
    private final Set<String> databases = new TreeSet<>(Set.of(""));
    private final List<MapperStatement> statements = new ArrayList<>();
    private boolean searchedOtherModules;

    private record Mapper(TextFile file, Element root, boolean isIbatis) {

        String namespace() {
            return root.attribute("namespace").orElse("");
        }

        String id(Element element) {
            String id = element.attribute("id").orElse("");
            return id.startsWith(namespace() + ".") ? id : namespace() + "." + id;
        }
    }

    private record Fragment(TextFile file, Element element) {

        Fragment forAnyDatabase() {
            return new Fragment(
                    file, new Element(element.name(), Map.of(), element.children(), element.start(), element.end()));
        }
    }

    private MapperFiles(InputLedger ledger, DialectChoice dialects) {
        this.ledger = ledger;
        this.dialects = dialects;
    }

    public static List<MapperStatement> statements(List<TextFile> files, InputLedger ledger, DialectChoice dialects) {
        MapperFiles reader = new MapperFiles(ledger, dialects);
        List<Mapper> mappers = new ArrayList<>();
        for (TextFile file : files) {
            // Do not expand XML entity references such as &fence;. They are reported as unread instead, because MyBatis
            // can drop such a reference, so an epoch predicate inside one may never reach the database.
            ledger.xml(file, SqlText.of(file.text())).ifPresent(root -> {
                boolean isIbatis = root.name().equals("sqlMap");
                mappers.add(new Mapper(file, isIbatis ? SqlMaps.asMapper(root) : root, isIbatis));
            });
        }
        mappers.forEach(reader::collectFragments);
        mappers.forEach(reader::readStatements);
        return reader.statements;
    }

    private static List<TextFile> otherFiles(InputLedger ledger) {
        return ledger.project().otherResources().stream()
                .flatMap(folder -> FileTree.of(new Location(folder, false), ledger).stream())
                .filter(path -> path.toString().endsWith(".xml"))
                .flatMap(path -> ledger.load(path).stream())
                .filter(file -> file.text().contains("<mapper") && !MapperTemplates.isOne(file))
                .toList();
    }

    private void collectFragments(Mapper mapper) {
        for (Element element : mapper.root().elements()) {
            if (element.name().equals("sql")) {
                fragments
                        .computeIfAbsent(mapper.id(element), id -> new ArrayList<>())
                        .add(new Fragment(mapper.file(), element));
                databases.add(database(element));
            }
        }
    }

    /**
     * Adds the {@code <sql>} fragments that only other modules of the build define. Problems in those files are not
     * reported here, but when their own module is checked.
     */
    private void collectFromOtherModules() {
        searchedOtherModules = true;
        InputLedger otherLedger = ledger.separate();
        MapperFiles others = new MapperFiles(otherLedger, dialects);
        otherFiles(otherLedger).stream()
                .forEach(file -> otherLedger
                        .xml(file, SqlText.of(file.text()))
                        .ifPresent(root -> others.collectFragments(new Mapper(file, root, false))));
        // Statements are checked only for the databaseId values that this module mentions, and another module's
        // fragment may have a different one. So drop the databaseId of these fragments, which makes each of them a
        // candidate for every database.
        others.fragments.forEach((id, found) -> fragments.putIfAbsent(
                id, found.stream().map(Fragment::forAnyDatabase).toList()));
    }

    private void readStatements(Mapper mapper) {
        List<XmlNode> children = mapper.root().children();
        SqlText ofFile = XmlComments.ofFile(children);
        Set<String> specific = mapper.root().elements().stream()
                .filter(element -> STATEMENTS.contains(element.name())
                        && !database(element).isEmpty())
                .map(element -> mapper.id(element) + " " + database(element))
                .collect(Collectors.toSet());
        for (int i = 0; i < children.size(); i++) {
            if (children.get(i) instanceof Element element && STATEMENTS.contains(element.name())) {
                SqlText comments = SqlText.concat(ofFile, XmlComments.before(children, i));
                String id = mapper.id(element);
                // A statement without a databaseId runs on every database for which the mapper has no statement with
                // the same id and a matching databaseId.
                List<String> runsOn = database(element).isEmpty()
                        ? databases.stream()
                                .filter(database -> !specific.contains(id + " " + database))
                                .toList()
                        : List.of(database(element));
                element.elements().stream()
                        .filter(key -> key.name().equals("selectKey"))
                        .forEach(key -> add(mapper, id, key, runsOn, comments));
                add(mapper, id, element, runsOn, comments);
            }
        }
    }

    private void add(Mapper mapper, String id, Element element, List<String> runsOn, SqlText comments) {
        String path = mapper.file().path();
        Map<String, SqlSource> variants = new LinkedHashMap<>();
        Set<String> gaps = new LinkedHashSet<>();
        boolean dynamic = false;
        Set<StatementDigest> tags = new LinkedHashSet<>();
        for (String database : runsOn) {
            MapperTexts texts = MapperSql.ofElement(element, refid -> fragments(mapper, refid, database, runsOn));
            dynamic |= texts.dynamic();
            tags.add(texts.tags());
            gaps.addAll(texts.gaps());
            for (SqlText body : texts.texts()) {
                SqlText text = SqlText.concat(
                        comments, ledger.project().filter(mapper.file().file(), body));
                variants.computeIfAbsent(
                        text.text(),
                        key -> new SqlSource(
                                path,
                                text,
                                dialects.of(element.attribute("databaseId").orElse(path), text)));
            }
        }
        Optional<UnreadPart> unread = gaps.stream()
                .findFirst()
                .map(
                        gap -> new Region(mapper.file(), element.start(), element.end(), comments)
                                .unread(
                                        UnreadPart.Kind.EXECUTED,
                                        "This statement was not fully read: " + gap + ".",
                                        "Add the folder of any missing mapper to the checked files (in Maven, fencing.mappers), or write the SQL in the statement."));
        Notation notation = mapper.isIbatis()
                ? Notation.SQL_MAP
                : dynamic || variants.size() > 1 ? Notation.DYNAMIC_MAPPER : Notation.MAPPER;
        statements.add(new MapperStatement(
                path,
                id,
                List.copyOf(variants.values()),
                notation,
                false,
                unread,
                tags.stream().reduce(StatementDigest::and),
                mapper.root().elements().stream().anyMatch(each -> each.name().startsWith("cache")),
                element.name().equals("select")));
    }

    /**
     * Returns the {@code <sql>} fragments that {@code <include refid="…">} may refer to. There can be several, because
     * a project with one mapper folder per database repeats its ids in each folder.
     */
    private List<Element> fragments(Mapper from, String refid, String database, List<String> runsOn) {
        if (!searchedOtherModules
                && !fragments.containsKey(from.namespace() + "." + refid)
                && !fragments.containsKey(refid)) {
            collectFromOtherModules();
        }
        List<Fragment> all =
                fragments.getOrDefault(from.namespace() + "." + refid, fragments.getOrDefault(refid, List.of()));
        List<Fragment> forDatabase = Stream.concat(Stream.of(database, ""), runsOn.stream())
                .map(wanted -> all.stream()
                        .filter(fragment -> database(fragment.element()).equals(wanted))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(all);
        List<Fragment> inFile = forDatabase.stream()
                .filter(fragment -> fragment.file().path().equals(from.file().path()))
                .toList();
        return (inFile.isEmpty() ? forDatabase : inFile)
                .stream().map(Fragment::element).toList();
    }

    private static String database(Element element) {
        return element.attribute("databaseId").orElse("");
    }
}
