package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Qualifiers.Qualifier;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects beans by Spring's steps:
 *
 * <ol>
 *   <li>The candidates have the type and each qualifier. Without a qualifier, they are default candidates.
 *   <li>Among several, a {@code @Primary} one wins, or else the only one that is no {@code @Fallback}.
 *   <li>Otherwise the name of the injection point decides, or {@code @Priority}.
 * </ol>
 *
 * <p>Where the sources do not settle a step, the result has every bean that Spring may select. So an injection that is
 * not understood does no harm in a program whose beans are all on one pool.
 */
public final class BeanSelection {

    static final int UNKNOWN_PRIORITY = -1;

    /**
     * The beans that an injection point may get.
     *
     * @param type the type of each
     * @param qualifier the name or qualifier that is asked for
     */
    public record Selected(Known in, String type, List<Bean> beans, Optional<String> qualifier) {

        /** Stands for the name of a bean that XML may declare. */
        public static final String IN_XML = "<bean>";

        /** Whether the qualifier fits no bean of the sources or of Boot. */
        public boolean isUndeclared() {
            return beans.isEmpty() && !qualifier.map(DataSources::isDefaultBean).orElse(true);
        }
    }

    private final CallGraph graph;
    private final Beans beans;

    private BeanSelection(CallGraph graph, Beans beans) {
        this.graph = graph;
        this.beans = beans;
    }

    public static BeanSelection of(CallGraph graph) {
        return new BeanSelection(graph, Beans.of(graph));
    }

    /** Returns what a field or parameter gets. For a collection or provider of clients, these are its elements. */
    public Selected select(InjectionPoint point) {
        StaticType type = point.type();
        boolean isProvider = DataSources.providesBean(type.name());
        if (!isProvider && !type.isContainer()) {
            return one(point);
        }
        Selected whole = one(point);
        if (!beans.isClient(type.element().content().name())) {
            return whole;
        }
        if (!isProvider && hasSecondPoolInXml(point.ofElement())) {
            return unread(point.ofElement());
        }
        Selected elements = isProvider ? select(point.ofElement()) : all(point.ofElement());
        // A bean can itself be a collection.
        return whole.beans().isEmpty()
                ? elements
                : new Selected(point.in(), elements.type(), join(whole.beans(), elements.beans()), Optional.empty());
    }

    /** Returns the beans of a name, whatever their type is. */
    public Selected named(Known in, String name) {
        List<Bean> found = join(
                BeanMethods.of(graph).named(name).stream()
                        .flatMap(each -> beans.declaredBy(each).stream())
                        .toList(),
                beans.beside(in).filter(each -> each.names().contains(name)).toList());
        // Boot names each of its beans after the type.
        String ofBoot = DataSources.isDefaultBean(name) ? Names.capitalize(name) : "";
        String type = found.isEmpty() ? ofBoot : found.get(0).type();
        return new Selected(in, type, found, Optional.of(name));
    }

    /** Returns what a lookup may find if only the type of its bean is known. */
    public Selected unknown(Known in, String type) {
        InjectionPoint point = new InjectionPoint(in, StaticType.of(type), "");
        return hasSecondPoolInXml(point) ? unread(point) : any(in, type);
    }

    /** Returns every bean of a type that the sources declare. */
    public Selected any(Known in, String type) {
        return new Selected(in, type, beans.beside(in, type), Optional.empty());
    }

    /** Whether Boot creates its own bean of a type, because the sources have no default candidate. */
    public boolean isLeftToBoot(Known in, String type) {
        return any(in, type).beans().stream().noneMatch(Bean::isDefaultCandidate);
    }

    /**
     * Whether each of some pools is the one that the runtime gets for its leases, in every deployment that has it. The
     * runtime asks for a {@code DataSource} without a qualifier.
     */
    public boolean areOfJob(List<Bean> pools) {
        return pools.stream()
                .allMatch(pool -> pool.isDefaultCandidate()
                        && prevailsOverXml(pool)
                        && beans.pools().stream()
                                .filter(other -> !other.equals(pool)
                                        && other.isDefaultCandidate()
                                        && graph.module().runTogether(pool.in(), other.in()))
                                .allMatch(rival -> prevails(pool, rival, pools)));
    }

    private boolean prevailsOverXml(Bean pool) {
        return XmlPools.of(graph.module()).names().isEmpty()
                || pool.isPrimary()
                || pool.names().contains(DataSources.beanName(DataSources.POOL));
    }

    private static boolean prevails(Bean pool, Bean rival, List<Bean> selected) {
        List<Bean> winners = winners(List.of(pool, rival), DataSources.beanName(DataSources.POOL));
        // Without a winner, the application starts only while one of the two is active.
        return winners.isEmpty()
                ? pool.isConditional() && rival.isConditional() && selected.contains(rival)
                : winners.contains(pool);
    }

    private Selected one(InjectionPoint point) {
        Selected selected = oneOfSources(point);
        boolean isSettled = selected.qualifier().isPresent()
                || selected.beans().stream().anyMatch(Bean::isPrimary)
                || !hasSecondPoolInXml(point);
        if (isSettled) {
            return selected;
        }
        // Only the name of another pool can give a DataSource that is not the runtime's.
        boolean namesOther = XmlPools.of(graph.module()).names().contains(point.name())
                || selected.beans().stream().anyMatch(each -> each.names().contains(point.name()));
        boolean isLikeRuntime = Names.simple(selected.type()).equals(DataSources.POOL)
                && isUnderstood(point)
                && (!namesOther || DataSources.isDefaultBean(point.name()));
        return isLikeRuntime ? new Selected(point.in(), selected.type(), List.of(), Optional.empty()) : unread(point);
    }

    /** XML may then declare a pool or a template that Spring selects instead of those in the sources. */
    private boolean hasSecondPoolInXml(InjectionPoint point) {
        int inXml = XmlPools.of(graph.module()).names().size();
        String type = point.type().name();
        return inXml > 0
                && inXml + any(point.in(), DataSources.POOL).beans().size() > 1
                && (DataSources.isPool(type) || DataSources.isJdbcClient(type));
    }

    private static Selected unread(InjectionPoint point) {
        return new Selected(point.in(), point.type().name(), List.of(), Optional.of(Selected.IN_XML));
    }

    private Selected oneOfSources(InjectionPoint point) {
        Selected all = all(point);
        List<Bean> byName = filter(
                any(point.in(), point.type().name()).beans(),
                each -> each.names().contains(point.name()));
        boolean isNameFirst = Names.hasAnnotation(point.annotations(), DataSources::injectsByName)
                && qualifiers(point).isEmpty();
        if (isNameFirst && !byName.isEmpty()) {
            return new Selected(point.in(), all.type(), byName, Optional.of(point.name()));
        } else if (!isUnderstood(point) || all.beans().size() < 2) {
            return all;
        }
        List<Bean> certain = filter(all.beans(), each -> fits(each, point) == UncertainMatch.ALWAYS);
        List<Bean> possible = filter(all.beans(), each -> !isExcluded(each, certain, point));
        return new Selected(point.in(), all.type(), possible, all.qualifier());
    }

    private Selected all(InjectionPoint point) {
        List<Bean> found =
                filter(any(point.in(), point.type().name()).beans(), each -> fits(each, point) != UncertainMatch.NEVER);
        List<Qualifier> asked = qualifiers(point);
        if (!found.isEmpty() || asked.isEmpty()) {
            return new Selected(
                    point.in(),
                    point.type().name(),
                    found,
                    asked.stream().map(Qualifier::text).findFirst());
        }
        // Other containers, and the application's own services, get their qualifiers in ways that are not read.
        boolean isRead = beans.isClient(point.type().name())
                && !SpringPresence.of(graph).isAbsent(Member.initializers(point.in()));
        return asked.get(0).isName() || isRead
                ? named(point.in(), asked.get(0).text())
                : any(point.in(), point.type().name());
    }

    /** Whether Spring prefers another bean wherever this one exists. */
    private boolean isExcluded(Bean bean, List<Bean> certain, InjectionPoint point) {
        List<Bean> winners = winners(join(certain, List.of(bean)), point.name());
        if (winners.isEmpty()) {
            // If a doubtful bean fitted as well, the application would not start.
            return !certain.isEmpty() && !certain.contains(bean);
        } else if (winners.contains(bean)) {
            return false;
        }
        // Where the winning pool is absent, the runtime makes the same choice as a plain injection.
        boolean isLikeRuntime = beans.pools().contains(bean)
                && qualifiers(point).isEmpty()
                && (!bean.names().contains(point.name()) || DataSources.isDefaultBean(point.name()));
        // Several winners replace each other in profiles.
        return isLikeRuntime || winners.size() > 1 || existsWith(winners.get(0), bean, point.in());
    }

    private boolean existsWith(Bean winner, Bean other, Known user) {
        List<String> given = new ArrayList<>(other.conditions());
        given.addAll(BeanMethods.of(graph).conditions(Member.initializers(user)));
        return given.containsAll(winner.conditions());
    }

    /** Returns those of the candidates that Spring prefers, or none if it finds them equal. */
    private static List<Bean> winners(List<Bean> candidates, String name) {
        List<Bean> primary = filter(candidates, Bean::isPrimary);
        if (!primary.isEmpty()) {
            return primary;
        }
        List<Bean> regular = filter(candidates, each -> !each.isFallback());
        if (regular.size() == 1) {
            return regular;
        }
        // Spring 6.2 has changed the order of these two steps.
        return join(filter(candidates, each -> each.names().contains(name)), byPriority(candidates));
    }

    private static List<Bean> byPriority(List<Bean> candidates) {
        List<Bean> ranked = filter(candidates, each -> each.priority().isPresent());
        List<Integer> values =
                ranked.stream().flatMap(each -> each.priority().stream()).toList();
        return values.contains(UNKNOWN_PRIORITY)
                ? ranked
                : filter(ranked, each -> each.priority().equals(Optional.of(Collections.min(values))));
    }

    private UncertainMatch fits(Bean bean, InjectionPoint point) {
        List<Qualifier> asked = qualifiers(point);
        // @Resource fetches a bean by its name, whether or not that is a candidate.
        boolean isCandidate = (asked.isEmpty() && isUnderstood(point))
                ? bean.isDefaultCandidate()
                : bean.isAutowireCandidate() || Names.hasAnnotation(point.annotations(), DataSources::injectsByName);
        List<UncertainMatch> matches = Stream.concat(
                        Stream.of(beans.hasType(bean, point.type().name())),
                        asked.stream().map(each -> each.selects(bean.names(), bean.qualifiers())))
                .toList();
        if (!isCandidate || matches.contains(UncertainMatch.NEVER)) {
            return UncertainMatch.NEVER;
        }
        return matches.contains(UncertainMatch.MAYBE) ? UncertainMatch.MAYBE : UncertainMatch.ALWAYS;
    }

    private List<Qualifier> qualifiers(InjectionPoint point) {
        return new Qualifiers(graph).of(point.in(), point.annotations());
    }

    private boolean isUnderstood(InjectionPoint point) {
        return new Qualifiers(graph).areUnderstood(point);
    }

    private static List<Bean> filter(List<Bean> all, Predicate<Bean> wanted) {
        return all.stream().filter(wanted).toList();
    }

    private static List<Bean> join(List<Bean> one, List<Bean> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
