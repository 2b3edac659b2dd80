package com.example.rules;

import com.example.loans.Eligibility;
import com.example.loans.Loan;

public abstract class Lenient implements Eligibility {
    @Override
    public boolean applies(Loan loan) {
        return loan != null;
    }

    public static class Full extends Lenient {
        @Override
        public void waive(Loan loan) {
            loan.charge(-50);
        }
    }

    void preview() {
        new Full().waive(new Loan());
    }
}
