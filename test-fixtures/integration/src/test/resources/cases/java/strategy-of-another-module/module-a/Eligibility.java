package com.example.loans;

public interface Eligibility {
    boolean applies(Loan loan);

    void waive(Loan loan);
}
