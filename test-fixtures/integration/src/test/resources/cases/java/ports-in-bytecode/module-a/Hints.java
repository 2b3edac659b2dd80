package com.example.bank;

public interface Hints {
    void removeHints();
}
