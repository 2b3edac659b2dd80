package dev.fencing.java.program.declarations;

import dev.fencing.java.program.declarations.MappedTables.Mistake;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.ClassMappings;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.EntityTables;
import dev.fencing.java.program.mapping.PrimaryNames;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.Spelling;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.TableOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that the annotations of a module declare: on its classes and packages, whatever the order of its files.
 */
public final class TableDeclarations {

    /** A declaration, and the class or package that has it. */
    private record Site(Annotation annotation, Known in) {}

    private final ProgramIndex module;
    private final List<FencedTable> fenced = new ArrayList<>();
    private final List<ClaimTable> claims = new ArrayList<>();
    private final Map<TableName, Spelling> spellings = new HashMap<>();

    private final Map<TableName, EntityName> entities = new HashMap<>();
    private final ClassMappings mapping;

    /** The names that entities declare in more than one schema. Such a table is known by its qualified name. */
    private final Set<String> namesakes;

    private final Map<String, Set<Optional<String>>> schemas = new HashMap<>();

    private TableDeclarations(ProgramIndex module, Set<String> namesakes) {
        this.module = module;
        this.mapping = new ClassMappings(module);
        this.namesakes = namesakes;
    }

    /**
     * The tables that a module declares. The table of an entity has a provisional name, until
     * {@link dev.fencing.sql.tables.Naming#apply} gives it the real one.
     *
     * @throws DeclarationException if a declaration names no table, or two of one table do not agree; the message is
     *     one sentence
     */
    public static Declarations in(ProgramIndex module) {
        TableDeclarations found = read(module, Set.of());
        Set<String> namesakes = found.schemas.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (!namesakes.isEmpty()) {
            found = read(module, namesakes);
        }
        // Merging with nothing but itself finds the contradictions.
        return Declarations.none()
                .and(new Declarations(found.fenced, List.of()))
                .and(new Declarations(List.of(), found.claims, found.spellings))
                .withEntities(found.entities);
    }

    /** Returns the declarations in a file that have {@code requestsMayWrite}, although their fence rules that out. */
    public static Stream<Annotation> withInvalidRequestsMayWrite(ProgramIndex module, SourceFile file) {
        return inFile(module, file)
                .map(Site::annotation)
                .filter(each -> admitsRequests(each) && !isConstant(each, "fence", "TRANSACTION"));
    }

    /** Returns the declarations in a file whose table does not exist. That of an entity has a check of its own. */
    public static Stream<Mistake> ofAbsentTables(ProgramIndex module, SourceFile file) {
        ClassMappings mapping = new ClassMappings(module);
        return inFile(module, file)
                .filter(site -> MappedTables.mistakeOf(module, site.in()).isEmpty())
                .flatMap(site -> mapping
                        .text(site.annotation(), "value", site.in())
                        .or(() -> ownName(module, site.in()))
                        .flatMap(TableName::parse)
                        .flatMap(table -> AbsentTables.of(module)
                                .mistakeOf(module, table, site.annotation().span()))
                        .stream());
    }

    /**
     * The table of an entity or of its superclass depends on a naming strategy, and that of any other class does not.
     */
    private static Optional<String> ownName(ProgramIndex module, Known in) {
        return MappedTables.isStored(module, in)
                        || !Entities.of(module).below(in.type().qualifiedName()).isEmpty()
                ? Optional.empty()
                : Optional.of(new PrimaryNames(new ClassMappings(module)).provisional(in));
    }

    private static Stream<Site> inFile(ProgramIndex module, SourceFile file) {
        ClassMappings mapping = new ClassMappings(module);
        Known around = new Known(file, packageOf(file));
        return Stream.concat(
                mapping.declarations(file.packageAnnotations(), around).map(each -> new Site(each, around)),
                Known.in(file).stream()
                        .flatMap(in -> mapping.declarations(in.type().annotations(), in)
                                .map(each -> new Site(each, in))));
    }

    private static TableDeclarations read(ProgramIndex module, Set<String> namesakes) {
        TableDeclarations found = new TableDeclarations(module, namesakes);
        for (SourceFile file : module.files()) {
            Known around = new Known(file, packageOf(file));
            found.mapping
                    .declarations(file.packageAnnotations(), around)
                    .forEach(each -> found.add(each, around, found.table(each, around, true)));
            Known.in(file)
                    .forEach(in -> found.mapping
                            .declarations(in.type().annotations(), in)
                            .forEach(each -> found.add(each, in, found.table(each, in, false))));
        }
        module.allTypes().forEach(found::addInherited);
        return found;
    }

    private static TypeDeclaration packageOf(SourceFile file) {
        return new TypeDeclaration(
                new Span(0, 0),
                TypeDeclaration.Kind.INTERFACE,
                "package-info",
                file.packageName(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private void add(Annotation annotation, Known in, TableName table) {
        if (module.names(in.file()).isOurs(annotation, "FencedTable")) {
            fenced.add(fenced(annotation, in, table));
        } else {
            claims.add(claim(annotation, in, table));
        }
    }

    /** A superclass without a table declares those of its entities, unless they are declared in another way. */
    private void addInherited(Known entity) {
        mapping.above(entity)
                .forEach(above -> mapping.declaresForEntities(above)
                        .filter(any ->
                                EntityTables.of(module).primaryNames(entity).noneMatch(this::isDeclared))
                        .forEach(each -> add(each, above, table(each, entity, false))));
    }

    private boolean isDeclared(TableName table) {
        return spellings.containsKey(table) && !isAbstract(table);
    }

    private boolean isAbstract(TableName table) {
        return Optional.ofNullable(entities.get(table))
                .filter(each -> each.kind() == EntityName.Kind.ABSTRACT)
                .isPresent();
    }

    private FencedTable fenced(Annotation annotation, Known in, TableName table) {
        Optional<String> sequence = mapping.text(annotation, "sequenceColumn", in);
        return new FencedTable(
                table,
                column(text(annotation, "epochColumn", in).orElse(TableOptions.EPOCH_COLUMN)),
                comparison(annotation),
                sequence.map(TableDeclarations::column),
                repository(annotation, in),
                isConstant(annotation, "fence", "TRANSACTION")
                        ? FencedTable.Fence.TRANSACTION
                        : FencedTable.Fence.EPOCH,
                Attribute.constants(annotation, "oneJobPerRow").contains("true"),
                admitsRequests(annotation));
    }

    private static boolean admitsRequests(Annotation annotation) {
        return Attribute.constants(annotation, "requestsMayWrite").contains("true");
    }

    private ClaimTable claim(Annotation annotation, Known in, TableName table) {
        List<String> statuses = annotation
                .value("claimedStatuses")
                .map(value -> module.strings(value, in))
                .orElse(List.of(TableOptions.CLAIMED_STATUS));
        Optional<String> ticket = mapping.text(annotation, "ticketColumn", in);
        if (ticket.isPresent() && text(annotation, "epochColumn", in).isPresent()) {
            throw new DeclarationException("The @ClaimTable on " + in.type().qualifiedName()
                    + " has both an epochColumn and a ticketColumn: keep the one that the holder compares.");
        }
        return new ClaimTable(
                        table,
                        column(ticket.or(() -> text(annotation, "epochColumn", in))
                                .orElse(TableOptions.CLAIM_EPOCH_COLUMN)),
                        column(text(annotation, "statusColumn", in).orElse(TableOptions.STATUS_COLUMN)),
                        statuses,
                        column(text(annotation, "leaseColumn", in).orElse(TableOptions.LEASE_COLUMN)))
                .withTicket(ticket.isPresent())
                .withKey(module.strings(annotation, "keyColumns", in).stream()
                        .map(TableDeclarations::column)
                        .toList())
                .withHolder(mapping.text(annotation, "holderColumn", in).map(TableDeclarations::column))
                .withLease(Stream.of(ClaimTable.LeaseKind.values())
                        .filter(kind -> isConstant(annotation, "leaseKind", kind.name()))
                        .findFirst()
                        .orElse(ClaimTable.LeaseKind.UNKNOWN));
    }

    private static String column(String written) {
        return written.replace("\"", "").replace("`", "").strip().toLowerCase(Locale.ROOT);
    }

    private Optional<String> text(Annotation annotation, String element, Known in) {
        return module.strings(annotation, element, in).stream().findFirst();
    }

    private static FencedTable.Comparison comparison(Annotation annotation) {
        return isConstant(annotation, "comparison", "REENTRANT")
                ? FencedTable.Comparison.REENTRANT
                : FencedTable.Comparison.STRICT;
    }

    private static boolean isConstant(Annotation annotation, String element, String constant) {
        return annotation
                .value(element)
                .map(Trees::nameOf)
                .filter(constant::equals)
                .isPresent();
    }

    private Optional<String> repository(Annotation annotation, Known in) {
        return annotation
                .value("repository")
                .filter(Expression.ClassLiteral.class::isInstance)
                .map(value -> ((Expression.ClassLiteral) value).type())
                .filter(type -> !type.equals("void"))
                .map(type -> module.qualified(type, in));
    }

    private TableName table(Annotation annotation, Known in, boolean onPackage) {
        Optional<String> written = mapping.text(annotation, "value", in);
        if (written.isEmpty() && onPackage) {
            throw new DeclarationException("The @" + annotation.type() + " on package "
                    + in.file().packageName() + " names no table: set its value to the table name.");
        }
        String name = written.orElseGet(() -> new PrimaryNames(mapping).provisional(in));
        TableName parsed = TableName.parse(name)
                .orElseThrow(() -> new DeclarationException("The @" + annotation.type() + " on "
                        + in.type().qualifiedName() + " declares '" + name
                        + "', which is not a valid table name: use table or schema.table."));
        TableName table = Optional.of(in)
                .map(new PrimaryNames(mapping)::of)
                .filter(mapped -> !onPackage
                        && (mapped.kind() == EntityName.Kind.PREFIXED
                                || (mapped.kind() == EntityName.Kind.ABSTRACT && written.isEmpty())
                                || Trees.hasAnnotation(in.type().annotations(), "Entity")))
                .filter(mapped -> !mapped.table().text().contains(".")
                        && (written.isEmpty() || mapped.possible().contains(parsed.name())))
                .map(mapped -> ofEntity(parsed, mapped.as(written.isPresent())))
                .orElse(parsed);
        spellings.merge(
                table,
                Spelling.of(
                        name,
                        text(annotation, "epochColumn", in).orElse(""),
                        text(annotation, "sequenceColumn", in).orElse("")),
                Spelling::or);
        return table;
    }

    private TableName ofEntity(TableName name, EntityName entity) {
        Optional<String> schema = name.schema().or(() -> entity.schema().map(Identifier::lowerCase));
        schemas.computeIfAbsent(name.name(), any -> new HashSet<>()).add(schema);
        TableName table = namesakes.contains(name.name()) ? new TableName(schema, name.name()) : name;
        entities.merge(table, entity, (first, next) -> first.kind() == EntityName.Kind.JPA ? first : next);
        return table;
    }
}
