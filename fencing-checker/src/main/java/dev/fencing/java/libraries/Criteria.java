package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Assigns;
import dev.fencing.java.libraries.Operation.Builds;
import dev.fencing.java.libraries.Operation.Combines;
import dev.fencing.java.libraries.Operation.Compares;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Joins;
import dev.fencing.java.libraries.Operation.Names;
import dev.fencing.java.libraries.Operation.Negates;
import dev.fencing.java.libraries.Operation.NoEffect;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Restricts;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Same;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.libraries.Operation.WritesEntity;

/** JPA's criteria: updates and deletes that are built call by call, of entities and their attributes. */
final class Criteria {

    private static final String JAKARTA = "jakarta.persistence.criteria.";
    private static final String JAVAX = "javax.persistence.criteria.";
    private static final String HIBERNATE = "org.hibernate.query.criteria.";

    static final String BUILDER = JAKARTA + "CriteriaBuilder";
    private static final String QUERY = JAKARTA + "CriteriaQuery";

    static final Library LIBRARY = Library.named("JPA criteria")
            .types(BUILDER, JAVAX + "CriteriaBuilder", HIBERNATE + "HibernateCriteriaBuilder")
            .method(new Builds(Verb.UPDATE), "createCriteriaUpdate")
            .method(new Builds(Verb.DELETE), "createCriteriaDelete")
            .method(new WritesEntity(0), "createCriteriaInsertSelect", "createCriteriaInsertValues")
            .method(new Returns(QUERY), "createQuery", "createTupleQuery")
            .method(new Compares("<"), "lessThan", "lt")
            .method(new Compares("<="), "lessThanOrEqualTo", "le")
            .method(new Compares(">"), "greaterThan", "gt")
            .method(new Compares(">="), "greaterThanOrEqualTo", "ge")
            .method(new Compares("="), "equal")
            .method(new Compares("<>"), "notEqual")
            .method(new Compares("IS NULL"), "isNull")
            .method(new Compares("IS NOT NULL"), "isNotNull")
            .method(new Combines("AND"), "and")
            .method(new Combines("OR"), "or")
            .method(new Negates(), "not")
            .method(new Same(), "literal", "value")
            .types(QUERY, JAVAX + "CriteriaQuery", HIBERNATE + "JpaCriteriaQuery")
            .method(new Returns(QUERY), "select", "multiselect", "where", "groupBy", "having", "orderBy", "distinct")
            .types(
                    JAKARTA + "CriteriaUpdate",
                    JAVAX + "CriteriaUpdate",
                    JAKARTA + "CriteriaDelete",
                    JAVAX + "CriteriaDelete")
            .method(new Assigns(), "set")
            .method(new Joins(), "from", "getRoot")
            .method(new NoEffect(), "getRestriction", "subquery", "getParameters", "getResultType")
            .method(new Restricts(""), "where")
            .method(new Executes(Outcome.COUNT), "executeUpdate")
            .parts(
                    JAKARTA + "Root",
                    JAVAX + "Root",
                    JAKARTA + "Path",
                    JAVAX + "Path",
                    JAKARTA + "Predicate",
                    JAVAX + "Predicate",
                    JAKARTA + "Expression",
                    JAVAX + "Expression")
            .method(new Names(""), "get")
            .method(new Compares("IS NULL"), "isNull")
            .method(new Compares("IS NOT NULL"), "isNotNull")
            .method(new Negates(), "not")
            .build();

    private Criteria() {}
}
