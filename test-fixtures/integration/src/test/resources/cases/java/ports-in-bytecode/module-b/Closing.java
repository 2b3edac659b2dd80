package com.example.bank;

/** Only the class path shows that a repository implements these interfaces. */
class Closing {
    void throughThePort(Accounts accounts) {
        // expect: UnverifiableWrite
        accounts.removeById(1L);
    }

    void throughAFragment(Hints hints) {
        // expect: none
        hints.removeHints();
    }
}
