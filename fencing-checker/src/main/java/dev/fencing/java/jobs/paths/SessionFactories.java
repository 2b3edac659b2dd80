package dev.fencing.java.jobs.paths;

import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.jobs.execution.Bean;
import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the factory on which a mapper, a repository or an entity runs, if the sources declare one. No call shows it:
 *
 * <pre><code>
 * &#64;MapperScan(basePackages = "shop.depot", sqlSessionFactoryRef = "depotSessions")
 * </code></pre>
 */
public final class SessionFactories {

    /** A bean method, or a scan that names an undeclared bean. */
    public record Factory(Known in, Span at, String name, UncertainMatch isOnOtherPool) {}

    private record Library(String scan, List<String> references, Pattern beanTypes) {}

    private static final Library MYBATIS = new Library(
            "MapperScan",
            List.of("sqlSessionTemplateRef", "sqlSessionFactoryRef"),
            Pattern.compile("\\w*SqlSessionFactory(Bean)?"));
    private static final Library JPA = new Library(
            "EnableJpaRepositories",
            List.of("entityManagerFactoryRef"),
            Pattern.compile("\\w*EntityManagerFactory(Bean)?"));

    /** {@code factory} is empty for the default one. */
    private record Scan(Library library, Known in, Annotation annotation, String factory) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final BeanMethods beans;
    private final List<Scan> scans = new ArrayList<>();
    private final boolean areDeclared;
    private final Map<String, List<Factory>> byType = new HashMap<>();
    private final Map<Member, Factory> byBean = new HashMap<>();

    private SessionFactories(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.beans = BeanMethods.of(graph);
        module.allTypes().forEach(in -> in.type().annotations().forEach(each -> addScan(in, each)));
        this.areDeclared = scans.stream().anyMatch(each -> !each.factory().isEmpty())
                || Stream.of(MYBATIS, JPA)
                        .anyMatch(each -> beans(each).findAny().isPresent());
    }

    public static SessionFactories of(CallGraph graph) {
        return graph.module().shared(SessionFactories.class, "", () -> new SessionFactories(graph));
    }

    /** Whether the sources declare any factory. */
    public boolean areDeclared() {
        return areDeclared;
    }

    /** Whether each factory that a type may have is known to be on another pool than a job's. */
    public boolean isOnOtherPool(String type) {
        return areOnOtherPool(of(type));
    }

    public static boolean areOnOtherPool(List<Factory> factories) {
        return !factories.isEmpty()
                && factories.stream().allMatch(each -> each.isOnOtherPool() == UncertainMatch.ALWAYS);
    }

    /**
     * Returns the factories that may store a member's change of an entity. If the default factory has the entity too,
     * another one stores it only in a transaction of its own manager. So a repository that reads a replica does not
     * count.
     */
    public List<Factory> ofChange(Member member, String entity) {
        List<Factory> all = of(entity);
        if (all.stream().allMatch(each -> each.isOnOtherPool() == UncertainMatch.NEVER)) {
            return all;
        }
        boolean isOfDefault = all.stream().anyMatch(each -> each.isOnOtherPool() == UncertainMatch.NEVER)
                || defaults(beans(JPA).toList())
                        .allMatch(
                                bean -> judge(bean).isOnOtherPool() == UncertainMatch.NEVER && mayManage(bean, entity));
        return switch (isOfDefault
                ? new TransactionManagers(graph, beans).isOtherUsed(member)
                : UncertainMatch.ALWAYS) {
            case ALWAYS -> all;
            case MAYBE ->
                all.stream()
                        .filter(each -> each.isOnOtherPool() != UncertainMatch.NEVER)
                        .map(each -> new Factory(each.in(), each.at(), each.name(), UncertainMatch.MAYBE))
                        .toList();
            case NEVER -> List.of();
        };
    }

    /** Returns the factories that a type may have; none if that is Boot's, or if it needs none. */
    public List<Factory> of(String type) {
        if (!areDeclared || !graph.isApplication(type)) {
            return List.of();
        }
        return byType.computeIfAbsent(
                type, key -> module.signature(type).stream().flatMap(this::find).toList());
    }

    private void addScan(Known in, Annotation annotation) {
        for (Library library : List.of(MYBATIS, JPA)) {
            if (annotation.is(library.scan())) {
                String factory = library.references().stream()
                        .flatMap(each -> module.strings(annotation, each, in).stream())
                        .findFirst()
                        .orElse("");
                scans.add(new Scan(library, in, annotation, factory));
            }
        }
    }

    private Stream<Factory> find(Known type) {
        if (type.isInterface()) {
            return ofInterface(type);
        }
        // An entity runs on the factory of its repositories. A generic service runs on that of the mapper it names.
        String name = type.type().qualifiedName();
        boolean isEntity = Trees.hasAnnotation(type.type().annotations(), "Entity");
        Stream<Known> interfaces = isEntity
                ? module.allTypes()
                        .filter(in -> isRepository(in) && typeArguments(in).anyMatch(name::equals))
                : typeArguments(type).flatMap(each -> module.type(each).stream());
        List<Factory> found =
                interfaces.filter(Known::isInterface).flatMap(this::ofInterface).toList();
        return found.isEmpty() && isEntity
                ? beans(JPA).filter(bean -> manages(bean, name)).map(this::judge)
                : found.stream();
    }

    private Stream<Factory> ofInterface(Known type) {
        Library library = isRepository(type) ? JPA : MYBATIS;
        String name = type.type().qualifiedName();
        if (library.equals(MYBATIS)
                && module.implementations().named(name).stream().anyMatch(each -> !each.isInterface())) {
            return Stream.empty();
        }
        List<Member> all = beans(library)
                .filter(each -> module.runTogether(each.in(), type))
                .toList();
        List<Scan> own = scans.stream()
                .filter(each -> each.library().equals(library)
                        && module.runTogether(each.in(), type)
                        && new PackageScans(graph, each.in()).includes(each.annotation(), type))
                .toList();
        if (!own.isEmpty()) {
            return own.stream().flatMap(scan -> scan.factory().isEmpty() ? byDefault(all) : named(scan));
        } else if (library.equals(MYBATIS)
                && graph.calling("MapperScannerConfigurer").findAny().isPresent()) {
            // The packages of that scanner are not read, so the mapper may be on any factory.
            return all.stream().map(this::judge);
        }
        return library.equals(JPA) || new MapperInterfaces(module).isMapper(type) ? byDefault(all) : Stream.empty();
    }

    private Stream<Factory> byDefault(List<Member> all) {
        return defaults(all).map(this::judge);
    }

    private Stream<Member> defaults(List<Member> all) {
        List<Member> primary = all.stream()
                .filter(each -> beans.isPrimary(each) || beans.hasDefaultName(each))
                .toList();
        // Boot keeps its own factory beside one that is no default candidate.
        return (primary.isEmpty() ? all : primary)
                .stream()
                        .filter(each ->
                                Beans.of(graph).declaredBy(each).stream().allMatch(Bean::isDefaultCandidate));
    }

    private Stream<Factory> named(Scan scan) {
        if (!beans.isDeclared(scan.factory())) {
            UncertainMatch isOther =
                    DataSources.isDefaultBean(scan.factory()) ? UncertainMatch.NEVER : UncertainMatch.MAYBE;
            return Stream.of(new Factory(scan.in(), scan.annotation().span(), scan.factory(), isOther));
        }
        return beans.all().stream()
                .filter(each -> beans.hasName(each, scan.factory()) && module.runTogether(each.in(), scan.in()))
                .map(this::judge);
    }

    private Factory judge(Member bean) {
        return byBean.computeIfAbsent(bean, key -> {
            Span at = bean.method().annotations().get(0).span();
            return new Factory(bean.in(), at, bean.method().name(), new PoolBeans(graph, beans).isOnOtherPool(bean));
        });
    }

    /** A factory whose packages are not in view may have any entity. */
    private boolean mayManage(Member factory, String entity) {
        return entityPackages(factory).findAny().isEmpty() || manages(factory, entity);
    }

    private boolean manages(Member factory, String entity) {
        return entityPackages(factory).anyMatch(each -> PackageScans.isBelow(entity, each));
    }

    private Stream<String> entityPackages(Member factory) {
        return graph.body(factory).syntax().calls().stream()
                .filter(call -> call.name().equals("packages") || call.name().equals("setPackagesToScan"))
                .flatMap(call -> call.arguments().stream())
                .flatMap(new PackageScans(graph, factory.in())::packages);
    }

    private Stream<Member> beans(Library library) {
        return beans.all().stream()
                .filter(each -> library.beanTypes()
                        .matcher(Names.simple(each.method().result()))
                        .matches());
    }

    private Stream<String> typeArguments(Known type) {
        return type.type().supertypes().stream()
                .flatMap(each -> each.arguments().stream())
                .map(each -> module.qualified(each, type));
    }

    private boolean isRepository(Known type) {
        return ThreadTransactions.isBlockingRepository(
                module.withSupertypes(type.type().qualifiedName()));
    }
}
