package com.baomidou.mybatisplus.core.conditions.query;

public class QueryWrapper<T> extends com.baomidou.mybatisplus.core.conditions.Wrapper<T> {
    public QueryWrapper<T> eq(String column, Object value) {
        return this;
    }
}
