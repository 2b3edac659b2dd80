package dev.fencing.java.claims.jobrows;

import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.proofs.HeldRowProofs;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the expressions that change, save or delete the entity of a job, and finds the statements that they amount to.
 */
public final class JobChanges {
    private final OrmAnalysis orm;
    private final List<Entities.Entity> jobs;
    private final HeldRowProofs rows;
    private final Map<Member, Map<Span, HeldRowProofs.Change>> changes = new HashMap<>();

    JobChanges(OrmAnalysis orm, List<Entities.Entity> jobs, HeldRowProofs rows) {
        this.orm = orm;
        this.jobs = jobs;
        this.rows = rows;
    }

    /**
     * Returns what dirty checking writes for a method, by the expression. An entity that the code has just saved is
     * checked where it is saved.
     */
    Map<Span, List<ObjectChange>> dirtyIn(Member member, Entities.Entity entity) {
        return of(member, entity)
                .filter(site -> site.origin().source() != ObjectChange.Source.SAVED)
                .collect(Collectors.groupingBy(
                        site -> site.at().span(),
                        LinkedHashMap::new,
                        Collectors.mapping(site -> site.origin().change(), Collectors.toList())));
    }

    private Stream<EntityChanges.Site> of(Member member, Entities.Entity entity) {
        return orm.changesIn(member).stream()
                .filter(site -> entity.tracked()
                        && orm.changes().affected(site.origin().change()).contains(entity)
                        && !orm.entities()
                                .changed(entity, site.origin().change().attribute())
                                .isEmpty());
    }

    /** Returns nothing for a change of unknown attributes, or of a job that is reached through an association. */
    Optional<HeldRowProofs.Outcome<RowStatement>> at(Member member, Span site) {
        return in(member).containsKey(site)
                ? Optional.ofNullable(rows.ofEntities(member, this::in).get(site))
                : Optional.empty();
    }

    Stream<HeldRowProofs.Outcome<RowStatement>> allIn(Member member) {
        return in(member).keySet().stream().flatMap(site -> at(member, site).stream());
    }

    private Map<Span, HeldRowProofs.Change> in(Member member) {
        return jobs.isEmpty() || !member.hasSourceBody() ? Map.of() : changes.computeIfAbsent(member, this::find);
    }

    private Map<Span, HeldRowProofs.Change> find(Member member) {
        Map<Span, HeldRowProofs.Change> found = new LinkedHashMap<>();
        TypedBody body = orm.graph().body(member);
        for (Entities.Entity job : jobs) {
            for (Expression.Call call : body.syntax().calls()) {
                if (savesOrDeletes(body, call, job)) {
                    found.putIfAbsent(call.span(), new HeldRowProofs.Change(Set.of(), Set.of(), Set.of()));
                }
            }
            dirtyIn(member, job).forEach((site, own) -> {
                List<ObjectChange> callbacks = orm.changedByCallbacks(job).toList();
                if (Stream.concat(own.stream(), callbacks.stream())
                        .allMatch(each -> each.depth() != ObjectChange.Depth.REACHABLE
                                && each.attribute().isPresent())) {
                    found.put(
                            site,
                            new HeldRowProofs.Change(
                                    names(own, this::isImmutable),
                                    names(own, each -> !isImmutable(each)),
                                    names(callbacks, any -> true)));
                }
            });
        }
        return found;
    }

    /** Whether a call may be a library's save or delete of a job. */
    private boolean savesOrDeletes(TypedBody body, Expression.Call call, Entities.Entity job) {
        String name = call.name();
        boolean writes = ManagedEntities.insertsOrUpdates(name)
                || ManagedEntities.updates(name)
                || ManagedEntities.deletes(name);
        if (!writes) {
            return false;
        }
        if (!body.targetsWithBody(call).isEmpty() || Containers.isContainer(body.owner(call))) {
            // A method with a body is judged by that body, and list.remove(job) writes nothing.
            return false;
        }
        return call.arguments().size() < 2
                && call.arguments().stream()
                        .allMatch(each ->
                                orm.graph().mayBe(body.type(each).content().name(), job.className()));
    }

    private boolean isImmutable(Attribute attribute) {
        return !attribute.isCollection()
                && (Containers.isValue(attribute.target())
                        || attribute.isAssociation()
                        || attribute.annotation("Enumerated").isPresent());
    }

    private static Set<String> names(List<ObjectChange> changes, Predicate<Attribute> wanted) {
        return changes.stream()
                .flatMap(each -> each.attribute().stream())
                .filter(wanted)
                .map(Attribute::name)
                .collect(Collectors.toSet());
    }
}
