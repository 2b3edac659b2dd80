package example;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

class Search {
    EntityManager manager;

    List<?> chained(String text) {
        // expect: none
        return manager.createQuery(text).setMaxResults(10).getResultList();
    }

    Object helped(String text) {
        // expect: none
        Query query = manager.createQuery(text);
        query.setFirstResult(1);
        return first(query);
    }

    private Object first(Query query) {
        return query.setMaxResults(1).getSingleResult();
    }

    int written(String text) {
        // expect: UnverifiableSql
        Query query = manager.createQuery(text);
        return run(query.setParameter("id", 1));
    }

    private int run(Query query) {
        return query.executeUpdate();
    }

    Query returned(String text) {
        // expect: UnverifiableSql
        return manager.createQuery(text).setMaxResults(1);
    }

    void handedOn(String text, Consumer<Query> other) {
        // expect: UnverifiableSql
        other.accept(manager.createQuery(text));
    }

    IntSupplier referenced(String text) {
        // expect: UnverifiableSql
        Query query = manager.createQuery(text);
        return query::executeUpdate;
    }

    List<?> nativeSql(String text) {
        // expect: UnverifiableSql
        return manager.createNativeQuery(text).getResultList();
    }
}
