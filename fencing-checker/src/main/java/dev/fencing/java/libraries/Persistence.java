package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Binds;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.WritesEntity;

/** JPA's {@code EntityManager} and Hibernate's sessions. */
public final class Persistence {

    static final String MANAGER = "jakarta.persistence.EntityManager";
    private static final String FACTORY = "jakarta.persistence.EntityManagerFactory";
    static final String SESSION = "org.hibernate.Session";
    private static final String STATELESS = "org.hibernate.StatelessSession";
    static final String TEMPLATE = "org.springframework.orm.hibernate5.HibernateTemplate";
    private static final String TEMPLATE_4 = "org.springframework.orm.hibernate4.HibernateTemplate";
    private static final String TEMPLATE_3 = "org.springframework.orm.hibernate3.HibernateTemplate";
    static final String SESSIONS = "org.hibernate.SessionFactory";

    static final Library LIBRARY = Library.named("JPA")
            .types(
                    MANAGER,
                    "javax.persistence.EntityManager",
                    SESSION,
                    STATELESS,
                    "org.hibernate.SharedSessionContract",
                    "org.hibernate.query.QueryProducer",
                    TEMPLATE,
                    TEMPLATE_4,
                    TEMPLATE_3,
                    "org.springframework.boot.test.autoconfigure.orm.jpa.TestEntityManager")
            .method(
                    new Passes("java.sql.Connection"),
                    "doWork",
                    "doReturningWork",
                    "runWithConnection",
                    "callWithConnection")
            .method(
                    new Operation.PreparesNamed(),
                    "createNamedQuery",
                    "createNamedMutationQuery",
                    "getNamedQuery",
                    "getNamedNativeQuery")
            .method(new Prepares(0), "createNativeQuery", "createNativeMutationQuery", "createSQLQuery")
            .method(new Prepares(0, Language.ENTITIES), "createQuery", "createMutationQuery", "createSelectionQuery")
            .method(
                    new WritesEntity(0),
                    "persist",
                    "persistAndFlush",
                    "persistAndGetId",
                    "persistFlushFind",
                    "merge",
                    "remove",
                    "insert",
                    "insertMultiple",
                    "update",
                    "updateMultiple",
                    "upsert",
                    "upsertMultiple",
                    "delete",
                    "deleteMultiple",
                    "save",
                    "saveOrUpdate",
                    "saveOrUpdateAll",
                    "deleteAll",
                    "replicate")
            // Hibernate's forms with the entity's name in front.
            .method(
                    new WritesEntity(1),
                    "persist",
                    "merge",
                    "insert",
                    "update",
                    "upsert",
                    "delete",
                    "save",
                    "saveOrUpdate",
                    "replicate")
            .method(new Returns(Criteria.BUILDER), "getCriteriaBuilder")
            .method(new Returns(FACTORY), "getEntityManagerFactory")
            .method(new Returns(SESSIONS), "getSessionFactory", "getFactory")
            .types("jakarta.persistence.EntityManagerFactory", "javax.persistence.EntityManagerFactory", SESSIONS)
            .method(new Returns(Criteria.BUILDER), "getCriteriaBuilder")
            .method(new Returns(MANAGER), "createEntityManager")
            .method(new Passes(MANAGER), "runInTransaction", "callInTransaction")
            .types(SESSIONS, "org.hibernate.SessionBuilder", "org.hibernate.StatelessSessionBuilder")
            .method(new Returns(SESSION), "getCurrentSession", "openSession")
            .method(new Returns(STATELESS), "openStatelessSession")
            .method(new Returns("org.hibernate.SessionBuilder"), "withOptions")
            .method(new Returns("org.hibernate.StatelessSessionBuilder"), "withStatelessOptions")
            .method(new Passes(SESSION), "inSession", "inTransaction", "fromSession", "fromTransaction")
            .method(
                    new Passes(STATELESS),
                    "inStatelessSession",
                    "inStatelessTransaction",
                    "fromStatelessSession",
                    "fromStatelessTransaction")
            .types(TEMPLATE, TEMPLATE_4, TEMPLATE_3)
            .method(new Passes(SESSION), "execute", "executeWithNativeSession")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT, false, Language.ENTITIES), "bulkUpdate")
            .types("org.springframework.orm.hibernate5.support.HibernateDaoSupport")
            .method(new Returns(TEMPLATE), "getHibernateTemplate")
            .method(new Returns(SESSION), "currentSession")
            .method(new Returns(SESSIONS), "getSessionFactory")
            .types("jakarta.persistence.Persistence", "javax.persistence.Persistence")
            .method(new Returns(FACTORY), "createEntityManagerFactory")
            .types(
                    "jakarta.persistence.Query",
                    "jakarta.persistence.TypedQuery",
                    "javax.persistence.Query",
                    "javax.persistence.TypedQuery",
                    "org.hibernate.query.Query",
                    "org.hibernate.query.NativeQuery",
                    "org.hibernate.query.MutationQuery",
                    "org.hibernate.query.CommonQueryContract")
            .method(new Binds(new Values.One()), "setParameter")
            .method(new Executes(Outcome.COUNT), "executeUpdate")
            .method(
                    new Executes(Outcome.ROWS),
                    "getResultList",
                    "getResultStream",
                    "getSingleResult",
                    "getSingleResultOrNull",
                    "list",
                    "uniqueResult",
                    "uniqueResultOptional")
            .build();

    private Persistence() {}

    /** Whether a method of a query returns its rows, which fails for an update or delete in JPQL or HQL. */
    public static boolean readsRows(String method) {
        return method.matches("getResult(List|Stream)|getSingleResult\\w*|list|uniqueResult\\w*|stream|scroll");
    }

    /** Whether a method of a query only configures it, and returns it. */
    public static boolean configures(String method) {
        return method.startsWith("set") || method.startsWith("getParameter");
    }
}
