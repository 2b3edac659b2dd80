package com.baomidou.mybatisplus.extension.service.impl;

public class ServiceImpl<M, T> implements com.baomidou.mybatisplus.extension.service.IService<T> {
    protected M baseMapper;

    public M getBaseMapper() {
        return baseMapper;
    }
}
