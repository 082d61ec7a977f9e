@echo off
rem One of the tour's tools. Run it without arguments to see how it is used.
chcp 65001 >nul
@TOOL@ %*
