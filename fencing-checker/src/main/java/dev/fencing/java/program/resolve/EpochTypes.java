package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The Java types in which a program keeps the epochs and tickets of its own claims. A <em>row type</em> is a class that
 * a {@code @ClaimStatement} method returns. Its field for the epoch column needs no annotation.
 */
public final class EpochTypes {

    private static final Set<String> LONGS = Set.of("long", "java.lang.Long");
    private static final Set<String> INTS = Set.of("int", "java.lang.Integer");
    private static final Set<String> TICKETS = Set.of("java.util.UUID", "UUID", "java.lang.String", "byte[]");

    private final ProgramIndex module;
    private final boolean inUse;
    private final Set<String> returned = new HashSet<>();
    private final List<Member> claimMethods = new ArrayList<>();
    private final Map<Callee, Integer> finders = new HashMap<>();
    private final IdentityHashMap<Field, Boolean> epochColumns = new IdentityHashMap<>();
    private final Map<String, Boolean> withEpochColumn = new HashMap<>();
    private List<ClaimTable> tables = List.of();
    private boolean hasTickets;
    private Set<String> mapperMethods = Set.of();

    private EpochTypes(ProgramIndex module) {
        this.module = module;
        this.inUse = module.hasClaims()
                || module.files().stream().anyMatch(file -> SourceText.contains(file, "FencingEpoch"));

        module.files().stream()
                .filter(file -> module.hasClaims() && SourceText.contains(file, "ClaimStatement"))
                .flatMap(file -> ProgramIndex.Known.in(file).stream())
                .forEach(in -> in.type().methods().stream()
                        .filter(method -> module.names(in.file()).has(method.annotations(), "ClaimStatement"))
                        .forEach(method -> {
                            results(method).forEach(type -> returned.add(module.qualified(type, in)));
                            claimMethods.add(new Member(in, method));
                        }));
    }

    public static EpochTypes of(ProgramIndex module) {
        return module.shared(EpochTypes.class, EpochTypes::new);
    }

    /** Sets the declared tables. Call it before any method is evaluated. */
    public void declare(Declarations declarations) {
        tables = declarations.claims();
        hasTickets = tables.stream().anyMatch(ClaimTable::hasTicket);
        epochColumns.clear();
        withEpochColumn.clear();
    }

    /** Sets the qualified names of the methods that have a statement in a mapper file. */
    public void declareMappers(Set<String> methods) {
        mapperMethods = methods;
    }

    /** Adds a method whose rows have the ticket that one of its parameters takes. Their class becomes a row type. */
    public void declareFinder(Callee finder, int ticket, String row) {
        finders.put(finder, ticket);
        returned.add(row);
    }

    /** Returns the position of that parameter. */
    public Optional<Integer> ticketOf(Callee finder) {
        return Optional.ofNullable(finders.get(finder));
    }

    public List<ClaimTable> tables() {
        return tables;
    }

    /** Whether the program passes epochs of its own. Other programs pay nothing for following them. */
    public boolean areInUse() {
        return inUse;
    }

    /** Whether a value of a type can be an epoch or a ticket. */
    public boolean holdsEpoch(String type) {
        return LONGS.contains(type) || (inUse && INTS.contains(type)) || isTicket(type);
    }

    /** Whether a method that claims can only tell whether it has, and returns no epoch or ticket. */
    public static boolean returnsAtMostCount(Member method) {
        return Set.of("void", "boolean", "Boolean", "int", "Integer")
                .contains(Names.simple(method.method().result()));
    }

    public boolean isTicket(String type) {
        return hasTickets() && TICKETS.contains(type);
    }

    public boolean hasTickets() {
        return hasTickets;
    }

    public boolean isMapperMethod(String type, String name) {
        return mapperMethods.contains(type + "." + name);
    }

    /** Returns the methods of the sources that have {@code @ClaimStatement}. */
    public List<Member> claimMethods() {
        return claimMethods;
    }

    public boolean isRow(String type) {
        return returned.contains(type) && withEpochColumn.computeIfAbsent(type, this::hasEpochColumn);
    }

    private boolean hasEpochColumn(String type) {
        return module.withSupertypes(type).stream()
                .flatMap(each -> module.signature(each).stream())
                .anyMatch(in -> in.type().fields().stream().anyMatch(this::isEpochColumn));
    }

    /** Whether a field is mapped to the epoch column of a claim table, by an annotation or by its name. */
    public boolean isEpochColumn(Field field) {
        return epochColumns.computeIfAbsent(field, this::namesEpochColumn);
    }

    private boolean namesEpochColumn(Field field) {
        return Stream.concat(
                        Stream.of(field.name()), field.annotations().stream().flatMap(EpochTypes::columns))
                .anyMatch(name -> tables.stream()
                        .anyMatch(
                                table -> table.epochColumn().replace("_", "").equalsIgnoreCase(name.replace("_", ""))));
    }

    private static Stream<String> columns(Annotation annotation) {
        return Trees.find(annotation, Expression.Text.class)
                .map(each -> each.text().text());
    }

    private static Stream<String> results(Method method) {
        return Stream.concat(Stream.of(method.result()), method.resultArguments().stream());
    }
}
