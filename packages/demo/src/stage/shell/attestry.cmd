@echo off
rem attestry, with --server and --data of this demo.
setlocal
chcp 65001 >nul
for /f "delims==" %%v in ('set ATTESTRY_ 2^>nul') do set "%%v="
for %%v in (@SERVER@) do set "ATTESTRY_SERVER=%%~v"
for %%v in (@FOLDER@) do set "ATTESTRY_DATA=%%~v"
@PROGRAM@ %*
