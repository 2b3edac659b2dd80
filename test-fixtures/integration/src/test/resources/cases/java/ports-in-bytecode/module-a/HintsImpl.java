package com.example.bank;

class HintsImpl implements Hints {
    @Override
    public void removeHints() {}
}
