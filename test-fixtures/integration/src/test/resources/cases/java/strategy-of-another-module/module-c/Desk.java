package com.example.desk;

import com.example.loans.Eligibility;
import com.example.loans.Loan;
import jakarta.persistence.EntityManager;

class Desk {
    EntityManager entities;
    Eligibility rule;

    // expect: none
    boolean ask() {
        return rule.applies(entities.find(Loan.class, 1L));
    }

    // expect: UnfencedWrite
    void waive() {
        rule.waive(entities.find(Loan.class, 1L));
    }
}
