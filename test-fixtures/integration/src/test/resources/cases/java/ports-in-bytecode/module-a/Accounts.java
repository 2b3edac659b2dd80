package com.example.bank;

public interface Accounts {
    void removeById(Long id);
}
