package com.example.bank;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** For the compiler, each receiver has the type of a plain interface. */
class Closing {
    interface Cache {
        void removeById(Long id);
    }

    void afterACast(JpaAccounts stored) {
        // expect: UnverifiableWrite
        ((Accounts) stored).removeById(1L);
    }

    void asAnElement(JpaAccounts stored) {
        // expect: UnverifiableWrite
        Optional.of((Accounts) stored).orElseThrow().removeById(1L);
    }

    void inAWiderList(List<JpaAccounts> stored) {
        // expect: UnverifiableWrite
        Collections.<Accounts>unmodifiableList(stored).get(0).removeById(1L);
    }

    void inOneOfTwoLists(List<JpaAccounts> stored, List<Accounts> others, boolean live) {
        // expect: UnverifiableWrite
        (live ? stored : others).get(0).removeById(1L);
    }

    void besideARepository(JpaAccounts stored, Cache cache) {
        // expect: none
        cache.removeById(stored.count());
    }
}
